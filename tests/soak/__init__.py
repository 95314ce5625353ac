"""Random changes of masters and pools, one after the other on one live cluster, under load and with faults: `make soak`.

changes.py  draws changes that an operator makes, by a seed, and says what each may cost
living.py   makes them, and compares what clients saw with what the preview had said
leaks.py    looks after each for what is left over, and at the memory of an agent that lives through all of them
"""
