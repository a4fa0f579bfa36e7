"""Compares the simulated recovery from a Spark driver kill with a measured one. Usage: spark.py WAVETANK

spark.csv records three kills of Spark 4.0.0 (local[8], trigger 10 s) with two queries from Kafka to Kafka, on an
idle machine of 2 cores. Times are seconds after the kill. The simulation is given the time until the first
batch starts, the mean duration of a query's first batches, and the duration of its usual batch. It predicts when the
first output appears, when the backlog batch (the second after the restart) ends, and which sinks get duplicates.
"""
import csv
import itertools
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile

FOLDER = pathlib.Path(__file__).parent / "spark"
TOLERANCE = 0.25
USUAL_BATCH_S = {"pass-through": 1.2, "sum": 2.0}
RECORD_WORK_S = 0.5  # of a usual batch: 1,000 records of 2 ms in four tasks
# The two queries ran in one process, so a kill aimed at one hit the other anywhere.
TRIGGERS = {
    "first-output": "on: {event: sink.written, nth: %d}",
    "in-batch": "at: 40700ms",
    "after-batch": "at: 41900ms",
    "between-batches": "at: 47700ms",
}
SINK_WRITES_BEFORE = {"pass-through": 12, "sum": 8}


def seconds(text: str) -> float:
    number, unit = text.split()
    return float(number) * {"s": 1, "ms": 1e-3}[unit]


def milliseconds(value: float) -> str:
    return f"{round(value * 1000)}ms"


def simulate(program: str, row: dict[str, str], first_batch_s: float) -> dict:
    query = row["query"]
    trigger = TRIGGERS[row["killed_at"]].replace("%d", str(SINK_WRITES_BEFORE[query] + 1))
    text = (FOLDER / f"{query}.yaml").read_text() + f"""spark:
  trigger: 10s
  batch_overhead: {milliseconds(USUAL_BATCH_S[query] - RECORD_WORK_S)}
  startup:
    driver: {milliseconds(float(row["first_batch_starts_s"]))}
    first_batch: {milliseconds(first_batch_s - USUAL_BATCH_S[query])}
    executor: 0s
faults:
  - {{id: kill, {trigger}, kill: "coordinator-1, workers", restart_after: 1ms}}
"""
    with tempfile.TemporaryDirectory() as folder:
        scenario, results = pathlib.Path(folder) / "kill.yaml", pathlib.Path(folder) / "results.json"
        scenario.write_text(text)
        done = subprocess.run([program, "run", scenario, "--seed", "1", "--failures", "", "--json", results],
                              check=False, capture_output=True, text=True)
        if done.returncode != 0:
            raise RuntimeError(f"the {query} query did not pass: {done.stdout}{done.stderr}")
        return json.loads(results.read_text())["runs"][0]


def predict(run: dict) -> tuple[float, float, int]:
    """The first output and the end of the backlog batch, in seconds after the kill, and the duplicated rows.

    The first output is the middle between two samples of the progress, which are about a second apart.
    """
    killed = run["ledger"][0]["start_ns"] / 1e9
    resumed = next((before["at_ns"] + after["at_ns"]) / 2e9 for before, after in itertools.pairwise(run["progress"])
                   if before["at_ns"] / 1e9 > killed + 1 and after["committed"] > before["committed"])
    (batches,) = (table["rows"] for table in run["details"]["tables"] if table["title"] == "Batches")
    ends = [seconds(started) + seconds(took) - killed for _, started, took, _, _ in batches]
    duplicates = sum(finding["doubled"] for finding in run["findings"])
    return resumed - killed, [end for end in ends if end > 0][1], duplicates


def compare(program: str, row: dict[str, str], first_batch_s: float) -> bool:
    first_output, backlog_ends, duplicates = predict(simulate(program, row, first_batch_s))
    agree = (duplicates > 0) == (int(row["duplicates"]) > 0)
    line = f"kill {row['kill']}  {row['query']:12}"
    for name, predicted, measured in (("first output", first_output, float(row["first_output_s"])),
                                      ("backlog ends", backlog_ends, float(row["backlog_ends_s"]))):
        error = predicted / measured - 1
        agree &= abs(error) <= TOLERANCE
        line += f"  {name} {predicted:4.1f} / {measured:4.1f} s ({error:+4.0%})"
    print(f"{line}  duplicates {duplicates} / {row['duplicates']}{'' if agree else '  DIFFERS'}", flush=True)
    return agree


def main(program: str) -> int:
    with open(FOLDER.with_suffix(".csv")) as table:
        rows = list(csv.DictReader(table))
    print("Spark driver kills, predicted / measured")
    agree = True
    for row in rows:
        first_batches = [float(other["first_batch_s"]) for other in rows if other["query"] == row["query"]]
        agree &= compare(program, row, statistics.mean(first_batches))
    return 0 if agree else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
