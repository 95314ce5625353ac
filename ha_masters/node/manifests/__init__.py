"""What a machine runs, as files. Pure functions of a `Machine`.

pod.py             the common form of static pods
etcd.py, events.py, apiserver.py, controllers.py, cloud_controller.py  one static pod each, or two
sizing.py          memory requests and request limits, by the machine's size
apiserver_files.py, worker_authentication.py  encryption at rest, audit policy, anonymous access, workers
google_authentication.py                      people with Google accounts, beside workers
pod_security.py    the API server's default level of Pod Security
files.py           all files of a master except its pods and secrets
common_files.py    those that workers have too
registries.py      how a worker signs in to Google's registries
worker.py          files and units of a worker
kubelet.py         the kubelet's configuration and unit
units.py           the agent's unit, containerd's configuration
kubeconfigs.py     how local components reach the local API server
cni.py             addresses of pods, from the VM's alias range

Manifests are JSON, which the kubelet accepts like YAML, and the standard library can write.
"""
