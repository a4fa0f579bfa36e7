"""Compares simulated recoveries of Kafka Streams with measured ones. Usage: streams.py WAVETANK [SEEDS]

streams.csv records eleven SIGKILLs of one of two instances of Kafka Streams 4.0.2, on an idle machine of 2
cores. Times are seconds after the kill. The simulation is given the settings and, where the instance was restarted,
when it joined the group and how long it took to open its stores. (The model assumes that a new JVM loses that time
again on its first records.) It predicts the first committed output of each orphaned partition, and the arrival of the
last record that is older than 2.5 s. Exits with 1 if the first output or the catch-up is more than 25 % outside the
range of the seeds.
"""
import concurrent.futures
import csv
import json
import os
import pathlib
import subprocess
import sys
import tempfile
from collections.abc import Sequence

HERE = pathlib.Path(__file__).parent
TOLERANCE = 0.25
CAUGHT_UP_AGE_S = 2.5
SETTINGS = ("commit_interval", "session_timeout", "standbys", "static_membership")
FIGURES = {"first output": "first_output_s", "second": "second_output_s", "caught up": "caught_up_s"}
JUDGED = ("first output", "caught up")

Row = dict[str, str]


def measured_runs() -> list[Row]:
    with open(HERE / "streams.csv") as table:
        return list(csv.DictReader(table))


def milliseconds(value: float) -> str:
    return f"{round(value * 1000)}ms"


def kill_time(row: Row, seed: int, seeds: int) -> float:
    """At-least-once runs were killed 10 s after a commit. Others cover the period of the brokers' transaction sweep."""
    share = (seed - 1) / seeds
    return 39 + 3 * share if row["guarantee"] == "at_least_once" else 20 + 10.3 * share


def simulate(program: str, row: Row, seed: int, killed: float) -> dict:
    overrides = [f"streams.{key}={row[key]}" for key in SETTINGS]
    overrides += [f"streams.processing_guarantee={row['guarantee']}", f"streams.preload.entries={row['entries']}"]
    ending = "permanent: true"
    if row["restart_after_s"]:
        restart = float(row["restart_after_s"])
        ending = f"restart_after: {milliseconds(restart)}"
        overrides += [f"streams.startup.process={milliseconds(float(row['joined_s']) - restart)}",
                      f"streams.startup.first_tasks={milliseconds(float(row['first_tasks_s']))}"]
    text = (HERE / "streams/instance-killed.yaml").read_text()
    with tempfile.TemporaryDirectory() as folder:
        scenario, results = pathlib.Path(folder) / "kill.yaml", pathlib.Path(folder) / "results.json"
        scenario.write_text(f"{text}faults: [{{at: {milliseconds(killed)}, kill: worker-1, {ending}}}]\n")
        command = [program, "run", str(scenario), "--seed", str(seed), "--failures", "", "--json", str(results)]
        done = subprocess.run(command + [part for override in overrides for part in ("--set", override)],
                              check=False, capture_output=True, text=True)
        if done.returncode != 0:
            raise RuntimeError(f"{row['run']} did not pass with seed {seed}: {done.stdout}{done.stderr}")
        return json.loads(results.read_text())["runs"][0]["details"]


def predict(program: str, row: Row, seed: int, seeds: int) -> list[float]:
    """FIGURES of one seed. The orphaned partitions are the two whose output pauses longest."""
    killed = kill_time(row, seed, seeds)
    details = simulate(program, row, seed, killed)
    (pauses,) = (table["rows"] for table in details["tables"] if table["title"] == "Output by input partition")
    spans = sorted(([float(time.split()[0]) for time in pause[2:4]] for pause in pauses), key=lambda s: s[0] - s[1])
    (ages,) = (series["points"] for series in details["series"] if series["name"] == "age of committed output")
    caught_up = max(point["at_ns"] for point in ages if point["value"] > CAUGHT_UP_AGE_S * 1000) / 1e9
    return [*sorted(until - killed for _, until in spans[:2]), caught_up - killed]


def distance(measured: float, predicted: Sequence[float]) -> float:
    """Relative to the nearer end of the predicted range; 0 within it."""
    return measured / min(max(measured, min(predicted)), max(predicted)) - 1


def compare(program: str, row: Row, seeds: int) -> bool:
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        predictions = list(pool.map(lambda seed: predict(program, row, seed, seeds), range(1, seeds + 1)))
    line, agree = f"{row['run']:17}", True
    for (name, column), values in zip(FIGURES.items(), zip(*predictions, strict=True), strict=True):
        measured = float(row[column])
        error = distance(measured, values)
        agree &= name not in JUDGED or abs(error) <= TOLERANCE
        line += f"  {name} {min(values):4.1f}-{max(values):4.1f} / {measured:4.1f} s ({error:+4.0%})"
    print(line + ("" if agree else "  DIFFERS"), flush=True)
    return agree


def main(program: str, seeds: str = "20") -> int:
    print(f"Kafka Streams, range of {seeds} seeds / measured (distance from the range)")
    agreements = [compare(program, row, int(seeds)) for row in measured_runs()]
    return 0 if all(agreements) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
