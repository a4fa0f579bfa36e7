"""Compares simulated failovers of a Kafka broker with measured ones. Usage: kafka.py WAVETANK [SEEDS]

kafka.csv records six runs of Kafka 4.0.2 with its Java clients and default timers, on loopback and an idle machine. An
idempotent producer with acks=all writes 100 records a second to three partitions, and a consumer without a group reads
them. One of three brokers, which leads one partition and follows the others, gets SIGKILL, or SIGSTOP for 40 s, or
SIGKILL and an immediate restart. The figures are the longest gaps in the writes and the reads of its partition, and in
the other partitions. The only measured input is the time at which the restarted broker started its replica fetchers.
Exits with 1 if the median of the seeds is more than 25 % and more than one second from a measured gap.
"""
import collections
import concurrent.futures
import csv
import itertools
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).parent
TOLERANCE, TOLERANCE_S = 0.25, 1.0
HEARTBEAT_MS = 2000
FAULTS = {"kill": "kill: broker-1, permanent: true", "pause": "pause: broker-1, for: 40s",
          "restart": "kill: broker-1, restart_after: 1ms"}
FIGURES = ("writes", "reads", "others")
VICTIMS_PARTITION = 0

Row = dict[str, str]


def longest_gaps(trace: pathlib.Path) -> dict[tuple[str, int], float]:
    """By event and partition, in seconds. An event that repeats a position, as at the end of the input, is left out."""
    reached: dict[tuple[str, int], dict[int, float]] = collections.defaultdict(dict)
    with open(trace) as lines:
        for line in lines:
            if '"event":"ingest.acknowledged"' in line or '"event":"source.progress"' in line:
                step = json.loads(line)
                position = step.get("records", step.get("offset"))
                reached[step["event"], step["partition"]].setdefault(position, step["at_ns"] / 1e9)
    return {key: max(later - earlier for earlier, later in itertools.pairwise(times.values()))
            for key, times in reached.items()}


def predict(program: str, row: Row, seed: int, seeds: int) -> list[float]:
    """FIGURES of one seed. The seeds spread the fault over the period of the brokers' heartbeats."""
    at = 4000 + HEARTBEAT_MS * (2 * seed - 1) // (2 * seeds)
    settings = [f"faults=[{{at: {at}ms, {FAULTS[row['fault']]}}}]",
                f"workload.duration={50 if row['fault'] == 'pause' else 20}s"]
    if row["fetchers_started_s"]:
        settings.append(f"kafka.broker_startup={round(float(row['fetchers_started_s']) * 1000)}ms")
    with tempfile.TemporaryDirectory() as folder:
        trace = pathlib.Path(folder) / "trace.jsonl"
        command = [program, "run", str(HERE / "kafka/three-partitions.yaml"), "--seed", str(seed), "--failures", "",
                   "--trace", str(trace)]
        done = subprocess.run(command + [part for setting in settings for part in ("--set", setting)],
                              check=False, capture_output=True, text=True)
        if done.returncode != 0:
            raise RuntimeError(f"{row['fault']} did not pass with seed {seed}: {done.stdout}{done.stderr}")
        gaps = longest_gaps(trace)
    return [gaps["ingest.acknowledged", VICTIMS_PARTITION], gaps["source.progress", VICTIMS_PARTITION],
            max(gap for (_, partition), gap in gaps.items() if partition != VICTIMS_PARTITION)]


def medians(program: str, row: Row, seeds: int) -> list[float]:
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        predictions = list(pool.map(lambda seed: predict(program, row, seed, seeds), range(1, seeds + 1)))
    return [statistics.median(values) for values in zip(*predictions, strict=True)]


def compare(row: Row, simulated: list[float]) -> bool:
    line, agree = f"{row['fault']:8}", True
    for name, value in zip(FIGURES, simulated, strict=True):
        if row[f"{name}_s"]:
            measured = float(row[f"{name}_s"])
            agree &= abs(value - measured) <= max(TOLERANCE * measured, TOLERANCE_S)
            line += f"  {name} {value:4.1f} / {measured:4.1f} s ({value / measured - 1:+4.0%})"
    print(line + ("" if agree else "  DIFFERS"), flush=True)
    return agree


def main(program: str, seeds: str = "10") -> int:
    print(f"Kafka's replication, longest gaps: median of {seeds} seeds / measured")
    agreements = []
    with open(HERE / "kafka.csv") as table:
        for _, group in itertools.groupby(csv.DictReader(table), lambda row: (row["fault"], row["fetchers_started_s"])):
            rows = list(group)
            simulated = medians(program, rows[0], int(seeds))
            agreements += [compare(row, simulated) for row in rows]
    return 0 if all(agreements) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
