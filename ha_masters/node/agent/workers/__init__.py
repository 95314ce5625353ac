"""The masters' part in running workers.

known.py             the pools that this master knows, and the API server's file that follows them
admission.py         decides whether a kubelet gets its serving certificate. Pure
departures.py        finds Nodes whose VMs are gone. Pure
registrar.py         does both, on the machine with etcd's leader
pool_keeper.py       creates, drains and deletes workers, on the same machine
pool_reader.py       reads what a round of the pool keeper needs, and stores the planner's ledger
workloads_seen.py    reads the controllers of evicted pods, and why their pods aren't ready
local_volumes.py     finds the claims whose data exist only on one node
kubernetes_seen.py   converts the API's objects for the planner of pools. Pure
underway.py          steps that managed groups don't show yet. Pure
issuer_keys.py       the last good copy of the keys that sign VMs' tokens at Google
key_set.py           reads such a copy strictly. Pure
issuer.py            serves that copy to the API server on this machine
"""
