"""Lists what a release's programs could import or call, and no longer can: `python -m tests.compat.surface VERSION`.

The release's side is parsed from git. Today's side is imported by the release's own module names.
"""

import ast
import inspect
import sys
import tempfile
from importlib import import_module
from pathlib import Path

from tests.stack.releases import program, releases

PACKAGES = ("admin", "components", "ha_masters", "lab", "node", "policies")
DECLARE_FIELDS = {"field", "each", "own", "required", "section", "sections", "setting"}
KEEP_SIGNATURE = {"cache", "classmethod", "contextmanager", "staticmethod"}
"""Other decorators, such as `property` or a policy rule's, make something else of a function."""


def breaks(root):
    """Yields `module`, `module:name` or `module:name(…)` for each missing module, missing name and rejected call."""
    modules = {}
    for file in sorted(file for package in PACKAGES for file in (root / package).rglob("*.py")):
        if file.name == "__main__.py":  # Importing some of them runs them; test_commands.py does that.
            continue
        name = ".".join(file.relative_to(root).with_suffix("").parts).removesuffix(".__init__")
        if (root / "ha_masters").is_dir() and not name.startswith("ha_masters"):  # Linked into the package.
            name = f"ha_masters.{name}"
        try:
            modules[name] = import_module(name), file
        except ImportError:
            yield name
    for name, (module, file) in modules.items():
        yield from (f"{name}:{each}" for each in _missing(module, ast.parse(file.read_text()).body))


def _missing(today, body):
    for node in body:
        for name in _defined(node):
            if name.startswith("_") and name != "__init__":
                continue
            if not _has(today, name):
                yield name
            elif isinstance(node, ast.ClassDef):
                found = getattr(today, name)
                yield from (f"{name}.{each}" for each in _missing(found, node.body))
                if _decorated(node, "dataclass") and not node.bases and not accepts(found, *_fields(node)):
                    yield f"{name}(…)"
            elif (
                isinstance(node, ast.FunctionDef)
                and set(map(ast.unparse, node.decorator_list)) <= KEEP_SIGNATURE
            ):
                positional, keywords = _parameters(node.args)
                if not accepts(getattr(today, name), positional[_decorated(node, "classmethod") :], keywords):
                    yield f"{name}(…)"


def _defined(node):
    match node:
        case ast.FunctionDef(name=name) | ast.ClassDef(name=name) | ast.AnnAssign(target=ast.Name(id=name)):
            return [name]
        case ast.Assign(targets=[ast.Name(id="__all__")], value=names):
            return ast.literal_eval(names)
        case ast.Assign(value=ast.Call(func=ast.Name(id="TypeVar" | "ParamSpec"))):
            return []
        case ast.Assign(targets=targets):
            return [each.id for target in targets for each in ast.walk(target) if isinstance(each, ast.Name)]
    return []


def _has(today, name):
    annotated = any(name in vars(each).get("__annotations__", ()) for each in getattr(today, "__mro__", ()))
    return annotated or hasattr(today, name)


def _decorated(node, name):
    return any(ast.unparse(each).startswith(name) for each in node.decorator_list)


def _parameters(arguments):
    """Returns the positional and the keyword-only parameters, each as (name, is required)."""
    listed = [*arguments.posonlyargs, *arguments.args]
    required = len(listed) - len(arguments.defaults)
    keywords = zip(arguments.kwonlyargs, arguments.kw_defaults, strict=True)
    return (
        [(each.arg, at < required) for at, each in enumerate(listed)],
        [(each.arg, default is None) for each, default in keywords],
    )


def _fields(node):
    """The same for a dataclass's constructor."""
    positional, keywords = [], []
    by_keyword = any("kw_only=True" in ast.unparse(each) for each in node.decorator_list)
    for each in node.body:
        text = ast.unparse(each)
        if isinstance(each, ast.AnnAssign) and "ClassVar" not in text and "init=False" not in text:
            declared = isinstance(each.value, ast.Call) and ast.unparse(each.value.func) in DECLARE_FIELDS
            required = each.value is None or (
                declared and "default=" not in text and "default_factory" not in text
            )
            if by_keyword or "kw_only=True" in text:
                keywords.append((each.target.id, required))
            else:  # After a field with a default, all have one.
                positional.append((each.target.id, required and all(must for _, must in positional)))
    return positional, keywords


def accepts(function, positional, keywords):
    """Whether the shortest and the longest call of the release bind, with each argument going to the same name."""
    if not callable(function):
        return False
    if hasattr(function, "former") and accepts(function.former, positional, keywords):  # 0.1.0's overload.
        return True
    signature = inspect.signature(function)
    for everything in (False, True):
        given = [name for name, required in positional if required or everything]
        named = {name: name for name, required in keywords if required or everything}
        try:
            bound = signature.bind(*given, **named)
        except TypeError:
            return False
        if any(isinstance(value, str) and value != name for name, value in bound.arguments.items()):
            return False
    return True


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        for line in breaks(program(releases()[sys.argv[1]], Path(folder) / "release")):
            print(line)
