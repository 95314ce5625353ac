"""A deterministic simulation of the real pool keeper: `python -m tests.pools --help`. A seed decides a whole history.

generate.py   clusters, templates and workloads
world.py      what happens without the keeper: faults, cluster-autoscaler, restores
events.py     what a history does to the world, at any moment
keeper.py     the real keeper, connected to the world
referee.py    the invariants of each request, by what is true in the world
reports.py    the invariants of the status and the preview
history.py    runs one history, and checks that it settles
mutants.py    the keeper without one of its safeguards
"""
