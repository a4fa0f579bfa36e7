"""Predicts what was measured on a real Flink, and prints both, phase by phase.

usage: fidelity.py PROGRAM [SEEDS]

measured.csv holds medians in seconds from Flink 2.0.2; each of its scenarios is a file beside it. Exits with 1 if a total
is more than 20 % from what was measured, or if a job ends differently than
endings.csv records.
"""
import csv
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile

import endings

HERE = pathlib.Path(__file__).parent
PHASES = ("detect", "restart", "restore", "replay", "catch up", "total", "restarts")
MOST_ERROR = 0.2


def phases_of(run, episode):
    """In seconds. Without a restart, catching up begins when the fault ends."""
    times = {phase: episode["phases"][phase.replace(" ", "_") + "_ns"] for phase in PHASES[:5]}
    if episode["disturbance"]:
        times["catch up"] = max(0, episode["ended_ns"] - (run["ledger"][0]["end_ns"] or episode["began_ns"]))
    times["total"] = episode["total_ns"]
    return {phase: ns / 1e9 for phase, ns in times.items()} | {"restarts": episode["attempts"]}


def predicted(program, scenario, seeds, settings=()):
    """The median of each phase over the recoveries of that many seeds, and the range of their totals.

    The real recoveries end when the sources have caught up, so these do too. "output" is that of the results.
    """
    with tempfile.NamedTemporaryFile(suffix=".json") as file:
        subprocess.run([program, "run", scenario, "--seeds", seeds, "--failures", "", "--json", file.name,
                        *(word for setting in settings for word in ("--set", setting))],
                       check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        runs = json.loads(pathlib.Path(file.name).read_text())["runs"]
    recoveries = [phases_of(run, episode) for run in runs for episode in run["legacy_episodes"]]
    medians = {phase: statistics.median(recovery[phase] for recovery in recoveries) for phase in PHASES}
    totals = [recovery["total"] for recovery in recoveries]
    output = statistics.median(episode["total_ns"] / 1e9 for run in runs for episode in run["episodes"])
    return medians | {"from": min(totals), "to": max(totals), "output": output}


def compare(name, simulated, measured, runs):
    """Prints both, and returns how far the predicted total is from the measured one."""
    error = simulated["total"] / float(measured["total"]) - 1
    print(f"{name}: the total is {error:+.0%} from what was measured in {runs} run{'s' * (int(runs) != 1)}; "
          f"{simulated['from']:.3g} to {simulated['to']:.3g} s were predicted, "
          f"and the output is on time after {simulated['output']:.3g} s")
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
