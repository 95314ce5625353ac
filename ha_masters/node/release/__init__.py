"""How this code reaches a machine.

zipapp.py   the masters' archive and the workers', the same bytes for the same sources
startup.py  the VM's start-up script, which fetches and runs one
"""
