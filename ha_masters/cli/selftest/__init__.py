"""`ha-masters selftest`: takes a throwaway cluster through its life in a real project.

command.py    options, the question, signals and the exit status
plan.py       the cluster's name, each step's config, and the cost
readiness.py  adapts the plan to organization policies, and checks each step's config
scenario.py   runs the steps, and checks each
workspace.py  a Pulumi project with a state of its own
client.py     calls the cluster's API, and measures its downtime
workload.py   the objects in the cluster
cleanup.py    deletes everything
sweep.py      what Pulumi's state lacks: the load balancer, the volume and snapshots
leftovers.py  what remains in the project
report.py     the result, for a bug report
"""
