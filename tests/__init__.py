"""Tests, campaigns and benchmarks run on programs that are built from source, and never download any."""

import os

os.environ["HA_MASTERS_TOOLCHAIN"] = "source"
