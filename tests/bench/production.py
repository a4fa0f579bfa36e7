"""The CPU time and memory that the catalogue's jobs of production size take, beside their goals.

usage: production.py PROGRAM [ROW...]
"""

import subprocess
import sys
import tempfile
from pathlib import Path

from measuring import measure

JOBS = ("ad-attribution", "account-balances", "user-sessions")
# The arguments, and the goal in seconds of CPU.
ROWS = {job: (["run", job, "--seed", "1"], 15) for job in JOBS} | {
    "tune": (["tune", "ad-attribution"], 240),
    "compare": (["compare", "user-sessions", "--systems", "flink,kafka-streams,spark", "--seeds", "5"], 240),
}
MOST_GIGABYTES = 1


def main(program, *rows):
    if unknown := set(rows) - set(ROWS):
        sys.exit(f"unknown row '{min(unknown)}'; choose from {', '.join(ROWS)}")
    for name in rows or ROWS:
        arguments, goal = ROWS[name]
        with tempfile.TemporaryDirectory() as folder:
            usage = measure([Path(program).resolve(), *arguments], Path(folder), (0, 6))
        gigabytes = usage.peak_mib * 2**20 / 1e9
        met = usage.cpu_seconds <= goal and (name not in JOBS or gigabytes <= MOST_GIGABYTES)
        print(f"{name:17} {usage.cpu_seconds:6.1f} s {gigabytes:5.2f} GB  goal {goal} s: {'met' if met else 'missed'}",
              flush=True)
        if name in JOBS:
            valid = subprocess.run([program, "validate", name], capture_output=True, text=True, check=True)
            print(" " * 16, valid.stdout.splitlines()[-1])


if __name__ == "__main__":
    main(*sys.argv[1:])
