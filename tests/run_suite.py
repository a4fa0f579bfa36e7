#!/usr/bin/env python3
"""Runs a script of unittest, and appends each skip to the file WAVETANK_SKIPS. Usage: run_suite.py SCRIPT ARGUMENT….

CTest sees only the exit code of a whole script, which a skipped test does not change.
"""

import os
import runpy
import sys
import unittest
from pathlib import Path

SCRIPT = Path(sys.argv[1]).resolve()
add_skip = unittest.TestResult.addSkip


def record_skip(result, test, reason):
    add_skip(result, test, reason)
    with open(os.environ.get("WAVETANK_SKIPS", os.devnull), "a") as skips:
        skips.write(f"{SCRIPT.stem}.{test.id().removeprefix('__main__.')}\t{' '.join(reason.split())}\n")


unittest.TestResult.addSkip = record_skip
sys.path[0] = str(SCRIPT.parent)
del sys.argv[0]
runpy.run_path(str(SCRIPT), run_name="__main__")
