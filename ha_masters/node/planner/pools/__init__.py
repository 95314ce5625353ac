"""Plans node pools: decides which machines and nodes to create, cordon, drain or delete next. Pure.

seen.py       what is known of groups, machines, nodes, pods and budgets
ledger.py     what has to outlast the agent: awaited workloads, unready nodes, repairs
steps.py      the possible steps, and the plan that contains them
place.py      one zone of a pool: which machines exist, and which have to go
reads.py      which pods, nodes and workloads a round has to read
stranded.py   pods that certainly have no other node
stops.py      when a rollout stops for those pods or for local volumes, and when it resumes
starts.py     which drains may begin now
drain.py      the next step of draining a node, or what prevents it
recovery.py   after a drain: the wait until evicted workloads are ready again
repair.py     which unready node is replaced
views.py      the status of a zone
plan.py       the next steps of all pools
"""
