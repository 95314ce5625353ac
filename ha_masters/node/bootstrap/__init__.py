"""Turns a plain Debian machine into one with a running kubelet and agent. Idempotent: it runs at every boot, and when
metadata change.

every_machine.py  what masters and workers have in common, and their lock
master.py         applies a master's metadata: etcd's disk, keys, control plane, agent
worker.py         the same for a worker
downsizing.py     lowers the static pods' memory requests on a smaller machine type
image_kubelet.py  keeps the boot image's kubelet for a revert
growth.py         enlarges the data disk's filesystem at boot, before it is mounted
renewal.py        fetches newer keys than metadata name, when the present ones expire
beat.py           repeats why a master's bootstrap fails, so that its status stays fresh
attempts.py       one attempt to set up a machine
command.py        `node.pyz bootstrap`: one or the other, repeated until it succeeds
worker_command.py  the same in the workers' archive
"""
