"""Predicts what was measured on a real Flink, and prints both, phase by phase.

usage: fidelity.py PROGRAM [SEEDS]

measured.csv holds medians in seconds from Flink 2.0.2; each of its scenarios is a file beside it. Exits with 1 if a total
is more than 20 % from what was measured, or if a job ends differently than
endings.csv records.
"""
import csv
import pathlib
import statistics
import subprocess
import sys
import tempfile

import endings

HERE = pathlib.Path(__file__).parent
PHASES = {"detect": "detect_s", "restart": "restart_s", "restore": "restore_s", "replay": "replay_s",
          "catch up": "catch_up_s", "total": "total_s", "restarts": "attempts"}
MOST_ERROR = 0.2


def predicted(program, scenario, seeds, settings=()):
    """The median of each phase over the recoveries of that many seeds, and the range of their totals."""
    with tempfile.NamedTemporaryFile(suffix=".csv") as file:
        subprocess.run([program, "run", scenario, "--seeds", seeds, "--failures", "", "--csv", file.name,
                        *(word for setting in settings for word in ("--set", setting))],
                       check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        with open(file.name) as table:
            recoveries = list(csv.DictReader(table))
    medians = {phase: statistics.median(float(recovery[column]) for recovery in recoveries)
               for phase, column in PHASES.items()}
    totals = [float(recovery["total_s"]) for recovery in recoveries]
    return medians | {"from": min(totals), "to": max(totals)}


def compare(name, simulated, measured, runs):
    """Prints both, and returns how far the predicted total is from the measured one."""
    error = simulated["total"] / float(measured["total"]) - 1
    print(f"{name}: the total is {error:+.0%} from what was measured in {runs} run{'s' * (int(runs) != 1)}; "
          f"{simulated['from']:.3g} to {simulated['to']:.3g} s were predicted")
    print("            " + "".join(f"{phase:>10}" for phase in PHASES))
    print("  predicted " + "".join(f"{simulated[phase]:10.3g}" for phase in PHASES))
    print("  measured  " + "".join(f"{float(measured[phase]):10.3g}" for phase in PHASES), flush=True)
    return error


def main(program, seeds="20"):
    far = False
    with open(HERE / "measured.csv") as table:
        for measured in csv.DictReader(table):
            simulated = predicted(program, HERE / f"{measured['scenario']}.yaml", seeds)
            far |= abs(compare(measured["scenario"], simulated, measured, measured["runs"])) > MOST_ERROR
    agree = endings.compare_recorded(program)
    return 1 if far or not agree else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
