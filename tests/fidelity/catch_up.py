"""Predicts how a real Flink with costly checkpoints catches up, at a short and a long checkpoint interval.

usage: catch_up.py PROGRAM [SEEDS]

catch_up.csv holds one row for each real run of a scenario in catch_up/. Each is predicted twice: with the profile's
defaults, and with the stall per checkpoint that was measured at the long interval alone. Exits with 1 if
a total of the second prediction is more than 20 % from the median of the real runs.
The recorded runs at 3 s had 110 s of input and a permanent kill; both recoveries ended within that input.
"""
import bisect
import csv
import itertools
import pathlib
import statistics
import sys

import fidelity

HERE = pathlib.Path(__file__).parent
FOLDER = HERE / "catch_up"
CALIBRATED_ON = "large-state-every-30s"
COLUMNS = (*fidelity.PHASES, "rate", "stall", "cold percent", "warmup")
WINDOW_S = 2  # over which the CPU time per record is averaged
WARM = 1.25  # a process is warm once a record costs at most this multiple of its median cost


class TaskSamples:
    """What one attempt of a task has logged (CpuSamples.java)."""

    def __init__(self, file: pathlib.Path) -> None:
        self.process = file.name.split("-")[1]
        lines = [line.split() for line in file.read_text().splitlines(keepends=True) if line.endswith("\n")]
        self.times = [int(line[0]) / 1000 for line in lines]
        self.records, self.cpu_ns = ([int(line[column]) for line in lines] for column in (1, 2))

    def index(self, at: float) -> int:
        return max(0, bisect.bisect_right(self.times, at) - 1)

    def processed(self, begin: float, end: float) -> int:
        return self.records[self.index(end)] - self.records[self.index(begin)]

    def costs(self) -> list[float]:
        """The CPU time per record in each window from the first sample on."""
        windows = int((self.times[-1] - self.times[0]) / WINDOW_S)
        cuts = [self.index(self.times[0] + WINDOW_S * window) for window in range(windows + 1)]
        return [(self.cpu_ns[end] - self.cpu_ns[begin]) / (self.records[end] - self.records[begin])
                for begin, end in itertools.pairwise(cuts) if end > begin]


def figures(folder: pathlib.Path, killed: float, phases: dict[str, float], checkpoints: list[tuple[float, float]],
            capacity: float) -> dict[str, float]:
    """What the source tasks' samples in `folder` show of one recovery. A figure that the run lacks is left out.

    rate: records a second while catching up. stall: seconds of processing at `capacity` that a checkpoint cost during
    that time (median). cold percent: the CPU time of a new process's first records, in percent of its median. warmup:
    seconds until that process was warm. `checkpoints` has the start and end of each completed one.
    """
    tasks = [TaskSamples(file) for file in sorted(folder.glob("source-*"))]
    end = killed + phases["total"]
    begin = end - phases["replay"] - phases["catch up"]

    def processed(first: float, last: float) -> int:
        return sum(task.processed(first, last) for task in tasks)

    found = {"rate": processed(begin, end) / (end - begin)} if end > begin else {}
    if stalls := [last - first - processed(first, last) / capacity
                  for first, last in checkpoints if begin <= first and last <= end]:
        found["stall"] = statistics.median(stalls)
    used_before = {task.process for task in tasks if task.times[0] < killed}
    if costs := max((task.costs() for task in tasks if task.process not in used_before), key=len, default=None):
        usual = statistics.median(costs)
        found["cold percent"] = 100 * costs[0] / usual
        found["warmup"] = WINDOW_S * next(window for window, cost in enumerate(costs) if cost <= WARM * usual)
    return found


def medians(runs: list[dict]) -> dict[str, float]:
    """Of each figure that all runs have."""
    return {column: statistics.median(float(run[column]) for run in runs)
            for column in COLUMNS if all(column in run for run in runs)}


def recorded() -> dict[str, list[dict]]:
    """The real runs, by scenario."""
    runs: dict[str, list[dict]] = {}
    with open(HERE / "catch_up.csv") as table:
        for row in csv.DictReader(table):
            runs.setdefault(row["scenario"], []).append(row)
    return runs


def compare(program: str, scenario: pathlib.Path, runs: list[dict], calibration: dict[str, float], seeds: str) -> float:
    """Prints both predictions beside the real runs, and returns the error of the calibrated one."""
    measured = medians(runs)
    fidelity.compare(scenario.stem, fidelity.predicted(program, scenario, seeds), measured, len(runs))
    if "stall" not in calibration:
        return 0
    # The stall is the whole cost of a snapshot. The warm-up is left out: it applies to Flink's own CPU time, and most
    # of this job's cost per record is a sleep.
    settings = (f"engine.checkpoint.sync_time={calibration['stall'] * 1000:.0f}ms",
                "engine.costs.per_snapshot_byte=0ps")
    return fidelity.compare(f"  with {settings[0]}", fidelity.predicted(program, scenario, seeds, settings), measured,
                            len(runs))


def main(program: str, seeds: str = "5") -> int:
    runs = recorded()
    calibration = medians(runs[CALIBRATED_ON])
    errors = [compare(program, FOLDER / f"{name}.yaml", rows, calibration, seeds) for name, rows in runs.items()]
    return int(max(map(abs, errors)) > fidelity.MOST_ERROR)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
