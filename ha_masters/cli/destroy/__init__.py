"""`ha-masters destroy`: deletes one cluster of a stack, whatever state its last update has left.

scope.py      which resources of the state are the cluster's; pure
cloud.py      finds and deletes single resources in Google Cloud
survey.py     reads everything that the plan needs
ownership.py  whether a resource in Google Cloud is this stack's; pure
plan.py       what may be deleted, and what prevents it; pure
summary.py    the plan for people; pure
run.py        the steps, in an order that can be interrupted and repeated
command.py    the flags and the confirmation
"""
