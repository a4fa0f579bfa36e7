"""Compares scaled runs with unscaled ones, and with the recorded recoveries of a real Flink.

usage: scale.py PROGRAM [SEEDS [JOB...]]

Each job in scale/ runs with `scale: auto`, and record by record from the same warm start. Exits with 1 if the mean of
a figure differs by more than 15 %. The job `recorded` predicts the runs of catch_up.csv from their real numbers, and
fails if its mean error exceeds that of the scenarios with manual weights.
"""
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile

import catch_up
import fidelity

FOLDER = pathlib.Path(__file__).parent / "scale"
TOLERANCE = 0.15
# 800 keys with 512 KiB each.
REAL_NUMBERS = ("scale=auto", "engine.weight.record=1", "engine.weight.state=1", "job.state=420MB")


def figures(program, job, seeds, scale):
    with tempfile.TemporaryDirectory() as folder:
        results = pathlib.Path(folder, "results.json")
        subprocess.run([program, "run", FOLDER / f"{job}.yaml", "--seeds", seeds, "--failures", "", "--json", results,
                        "--set", f"scale={scale}", "--set", "start=warm"], capture_output=True, check=True)
        runs = json.loads(results.read_text())["runs"]
    return runs[0]["scale"]["record_weight"], {
        "recovery time": statistics.mean(max(one["total_ns"] for one in run["episodes"]) for run in runs) / 1e9,
        "output gap": statistics.mean(run["consumer"]["longest_gap"]["length_ns"] for run in runs) / 1e9,
        "p99 latency": statistics.mean(run["consumer"]["latency"]["p99_ns"] for run in runs) / 1e9,
    }


def agrees_with_unscaled(program, job, seeds):
    weight, scaled = figures(program, job, seeds, "auto")
    _, unscaled = figures(program, job, seeds, "none")
    print(f"{job}, weight {weight}")
    for name, value in unscaled.items():
        print(f"  {name:14} {scaled[name]:6.1f} s scaled {value:6.1f} s unscaled {scaled[name] / value - 1:+6.1%}")
    return weight > 1 and all(abs(scaled[name] / value - 1) <= TOLERANCE for name, value in unscaled.items())


def predicts_recorded(program, seeds):
    worse_by = 0
    for name, runs in catch_up.recorded().items():
        real = catch_up.medians(runs)["total"]
        file = catch_up.FOLDER / f"{name}.yaml"
        manual, auto = (fidelity.predicted(program, file, seeds, settings)["total"] / real - 1
                        for settings in ((), REAL_NUMBERS))
        print(f"{name}: {real:.1f} s measured; error {auto:+.1%} from real numbers, {manual:+.1%} with manual weights")
        worse_by += abs(auto) - abs(manual)
    return worse_by <= 0


def main(program, seeds="3", *jobs):
    jobs = jobs or [*sorted(file.stem for file in FOLDER.glob("*.yaml")), "recorded"]
    met = [predicts_recorded(program, seeds) if job == "recorded" else agrees_with_unscaled(program, job, seeds)
           for job in jobs]
    return int(not all(met))


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
