"""Compares the simulation with a recorded worker kill on a real Storm.

usage: storm.py PROGRAM

storm.csv records what measure_storm.py printed on Storm 2.8.0. The simulation is given the worker's downtime.
It predicts how many tuples time out, and how long after the kill the last one does.
Exits with 1 if either is more than 20 % off.
"""
import csv
import json
import pathlib
import subprocess
import sys
import tempfile

FOLDER = pathlib.Path(__file__).parent / "storm"
TOLERANCE = 0.2


def predict(program: str, scenario: str) -> tuple[float, float]:
    with tempfile.NamedTemporaryFile(suffix=".json") as results:
        options = ["--seed", "1", "--failures", "", "--json", results.name]
        subprocess.run([program, "run", FOLDER / f"{scenario}.yaml", *options], check=True, capture_output=True)
        (run,) = json.loads(pathlib.Path(results.name).read_text())["runs"]
    counters = {counter["name"]: counter["value"] for counter in run["details"]["counters"]}
    last_timeout = max(float(line.split()[0]) for line in run["timeline"] if line.endswith(" time out"))
    return counters["tuples timed out"], last_timeout - run["ledger"][0]["start_ns"] / 1e9


def main(program: str) -> int:
    agree = True
    with open(FOLDER.with_suffix(".csv")) as table:
        for row in csv.DictReader(table):
            print(f"Storm {row['scenario']}, predicted / measured")
            predictions = predict(program, row["scenario"])
            for column, predicted in zip(("timed_out", "last_replay_s"), predictions, strict=True):
                error = predicted / float(row[column]) - 1
                agree &= abs(error) <= TOLERANCE
                print(f"  {column:14} {predicted:g} / {row[column]} ({error:+.0%})")
    return 0 if agree else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
