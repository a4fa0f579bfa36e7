"""Predicts 24 published recoveries of Flink 1.12, and prints them beside what was measured.

usage: published.py PROGRAM [--fit]

published.csv holds them: a scenario, its records a second, and the seconds until a detector saw throughput and lag as
normal again. They are those of Khaos (https://github.com/dos-group/khaos, data/50_iot and data/60_ad), on Flink 1.12
with checkpoints every 60 s.
Of each job one number is fitted, on every other row: its capacity, which is 1 / `engine.costs.per_record` a
task. `--fit` does that again, also with the rows between, and says how far off a formula with two fitted numbers is.
Exits with 1 if half of the predicted rows are 9 % off or more.
"""
import concurrent.futures
import csv
import itertools
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).parent
TASKS = 4
REWORK = 57  # seconds from the last checkpoint to the failure
SAMPLE = 30  # seconds of a sample of Kafka's metrics
MOST_ERROR = 0.09


def published():
    """By scenario, the rate and the measured seconds of each recovery."""
    with open(HERE / "published.csv") as table:
        by_scenario = itertools.groupby(csv.DictReader(table), lambda row: row["scenario"])
        return {scenario: [(int(row["rate"]), int(row["seconds"])) for row in rows] for scenario, rows in by_scenario}


def recoveries(program, scenario, *options):
    with tempfile.NamedTemporaryFile(suffix=".csv") as file:
        subprocess.run([program, "run", HERE / f"{scenario}.yaml", "--probe", "none", "--failures", "", "--csv", file.name,
                        *options], check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        with open(file.name) as table:
            return list(csv.DictReader(table))


def seen(reads, level):
    """When the detector sees the end of a recovery in which tasks read again after `reads` seconds and are level after
    `level`.

    It watches `records-lag-max` of Kafka's consumers: the greatest lag of the last two samples, of which the first begins
    with the consumer. So it sees a lag until the sample after that lag's own has ended.
    """
    return reads + SAMPLE * ((level - reads) // SAMPLE + 2)


def predicted(program, scenario, *settings):
    options = [word for setting in settings for word in ("--set", setting)]
    recovery = recoveries(program, scenario, "--seed", "1", *options)[0]
    reads = sum(float(recovery[phase]) for phase in ("detect_s", "restart_s", "wait_for_slots_s", "restore_s"))
    return seen(reads, float(recovery["total_s"]))


def predictions(program, scenario, rows, *settings):
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return list(pool.map(lambda row: predicted(program, scenario, f"workload.rate={row[0]}/s", *settings), rows))


def errors(simulated, rows):
    return [prediction / seconds - 1 for prediction, (_, seconds) in zip(simulated, rows)]


def typical(wrong):
    return statistics.median(map(abs, wrong))


def show(program):
    all_wrong = []
    for scenario, rows in published().items():
        simulated = predictions(program, scenario, rows)
        wrong = errors(simulated, rows)
        all_wrong += wrong[1::2]
        print(f"{scenario}: the predicted rows are {typical(wrong[1::2]):.0%} from what was measured (median)")
        print("  records/s  predicted  measured")
        for (rate, seconds), prediction, error, note in zip(rows, simulated, wrong, itertools.cycle(("  fitted", ""))):
            print(f"  {rate:9,}  {prediction:9.0f}  {seconds:8}  {error:+5.0%}{note}")
    return 1 if typical(all_wrong) >= MOST_ERROR else 0


def by_halves(what, tried):
    """Finds the setting that fits each half of the rows best; returns how far off the other half is then.

    `tried` has the errors of all rows by setting.
    """
    others = []
    for half, name in enumerate(("1, 3, …", "2, 4, …")):
        mean = {setting: round(statistics.mean(map(abs, wrong[half::2])), 6) for setting, wrong in tried.items()}
        best = [setting for setting in tried if mean[setting] == min(mean.values())]
        setting = best[len(best) // 2]
        other = tried[setting][1 - half::2]
        print(f"{what}: rows {name} give {setting}; the others are then {typical(other):.1%} off")
        others += other
    return others


def fit(program):
    simulated, calculated = [], []
    for scenario, rows in published().items():
        capacities = [rows[-1][0] * 1.02**step for step in range(1, 50)]
        costs = [f"{TASKS * 1e6 / capacity:.1f}us" for capacity in capacities[:20]]
        simulated += by_halves(scenario, {
            cost: errors(predictions(program, scenario, rows, f"engine.costs.per_record={cost}"), rows) for cost in costs})
        calculated += by_halves("  by formula", {
            f"{downtime} s and {capacity:,.0f}/s": errors(
                [downtime + (downtime + REWORK) * rate / (capacity - rate) for rate, _ in rows], rows)
            for downtime in range(20, 120) for capacity in capacities})
    print(f"Each half from the other: {typical(simulated):.1%} off, by formula {typical(calculated):.1%} (medians)")
    return 0


if __name__ == "__main__":
    sys.exit(fit(sys.argv[1]) if sys.argv[2:] == ["--fit"] else show(*sys.argv[1:]))
