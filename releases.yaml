# Version: commit of every release, the newest first. tests/compat and tests/stack/test_upgrade.py test from each of them.
0.3.0: 13ae3af7
0.2.0: ae8d1ebc
0.1.0: d845732
