"""Removes credentials from text. The product prints none, but a start-up hook or a machine image may."""

from __future__ import annotations

import re
from typing import Final

MARK: Final = "[redacted]"

_SECRETS: Final = (
    # All that a pool's startupScript prints: no pattern finds every secret. Workers of 0.3.0 send it to the console.
    r"(\bstartup-script\[\d+\]: )[^\r\n]*",
    # A console keeps only its last megabyte, and may end in the middle of a key.
    r"()-----BEGIN [A-Z ]*PRIVATE KEY-----(?s:.*?)(?:-----END [A-Z ]*PRIVATE KEY-----|\Z)",
    r"()\A(?s:.*)-----END [A-Z ]*PRIVATE KEY-----",
    r"()\beyJ[\w-]+\.[\w-]+\.[\w-]+",  # JSON Web Tokens
    r"()\bya29\.[\w.-]+",  # Google's access tokens
    r"(?i)(\bauthorization: *(?:bearer|basic) +)[^\s\"'\\]+",
    r"(://)[^\s/:@\"]+:[^\s/@\"]+(?=@)",  # user:password in a URL
    r"(?i)((?:password|passwd|secret|token|api[_-]?key|client-key-data)\"? *[=:] *\"?)[^\s\"'\\]{8,}",
)
"""In each, group 1 is kept."""


def redacted(text: str) -> str:
    for pattern in _SECRETS:
        text = re.sub(pattern, rf"\g<1>{MARK}", text)
    return text
