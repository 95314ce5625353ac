"""A machine's hands: these modules read or change the machine, or ask Google for it. None knows the order of a boot.

web.py              one HTTP request, with a deadline
rest.py             a call of an API that speaks JSON, on top of it
metadata_server.py  the machine's own metadata and token
endpoints.py        where Google's APIs answer
bucket.py           objects of the bucket
secret_manager.py   the replica's keys and certificates
cloud_kms.py        seals keys for off-site backups
compute.py, managed_groups.py  VMs, and groups of them
hardware.py         the machine's cores and memory
paths.py            where everything lies
files.py            files, each whole or not at all
lock.py             waiting for a lock
commands.py         programs, run with a deadline
disk.py, filesystem.py  the data disk: found, formatted if blank, mounted, grown
fetch.py, archives.py  pinned binaries, archives and images from the mirror
image_programs.py   static programs, copied or linked out of images
pulls.py            images from registries, with the VM's token for Google's
egress.py           registry mirrors and the proxy, for containerd and APT
units.py            systemd, containerd, packages, the guest agent
preparation.py      a worker's local SSDs, sysctls and start-up script
upgrades.py         when unattended upgrades begin: not on two masters at once
pod_logs.py         what a static pod has complained of last
packets.py          routes and filters that others take away
threads.py          threads that begin again when an exception ends them
looking.py          what agents look at again and again
backoff.py          pauses between tries of costly work that keeps failing
known_pools.py      the pools that this machine last heard of
certificates.py     when certificates end
issuers.py          who has issued them, by which generation of an authority
signing_requests.py  the subject and names in a certificate signing request
pem.py, der.py      strict readers of PEM and DER
"""
