"""Measures `--real` on examples/real, and prints CSV. `./dev real` installs what it needs.

sweeps: sweeps the consumer with each mistake and without one. Exits with 1 if a verdict is wrong.
search: the same with `explore --real` for ten minutes. Both print the faults a minute, so that they can be compared.
plans:  calibrates each example on its own scenario, then runs eight generated fault plans on real processes and in the
        simulator. Exits with 1 if one passes and the other fails.

Scenarios, reports and logs stay in build/real/measured. sweeps.csv and plans.csv hold the published results, from
Kafka and Kafka Streams 4.0.2, Flink 2.0.2 and confluent-kafka 2.16.2.
"""
import argparse
import csv
import json
import shutil
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path

import plans

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES, OUTPUT = ROOT / "examples/real", ROOT / "build/real/measured"
VARIANTS = ("commit-first", "commit-outside", "forget-state", "correct")
DURATIONS = {"consumer": "40s", "kafka-streams": "50s", "flink": "60s"}  # the input outlasts most recoveries

Rows = Iterator[tuple[dict, bool]]  # each with whether it is as it should be


def wavetank(name: str, *command: str | Path) -> dict:
    """Runs a command with `--real`, and returns its JSON."""
    folder = OUTPUT / name
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    results, report = folder / "results.json", folder / "report.txt"
    with report.open("w") as output:
        subprocess.run([*command, "--real", "--keep", folder, "--failures", folder, "--json", results],
                       stdout=output, stderr=output, check=False)
    if not results.exists():
        sys.exit(report.read_text())
    return json.loads(results.read_text())


def try_consumer(options: argparse.Namespace, variant: str) -> Rows:
    flags = [] if variant == "correct" else [f"--{variant}"]
    command, budget = ("sweep", "30min") if options.measurement == "sweeps" else ("explore", "10min")
    began = time.monotonic()
    results = wavetank(f"{command}-{variant}", options.program, command, EXAMPLES / "consumer/scenario.yaml",
                       "--budget", options.budget or budget,
                       "--set", f"real.worker.command={json.dumps(['python3', 'app.py', *flags])}")
    wall = time.monotonic() - began
    failed = [run for run in results["runs"] if run["failing"]]
    searched = [fault for search in results.get("real_searches", []) for fault in search["faults"]]
    faults = (sum(fault["state"] in ("passed", "failed") for fault in searched) if command == "explore"
              else sum(bool(run["ledger"]) for run in results["runs"]))
    row = {"consumer": variant, "verdict": results["verdict"], "faults": faults, "wall_s": round(wall),
           "faults_per_minute": round(faults * 60 / wall, 1),
           "cause": " ".join((run["real"].get("cause") or {}).get("pattern", "") for run in failed)}
    # A mistake counts as found only if the run without faults did not show it.
    yield row, results["exit_code"] == len(flags) and all(run["ledger"] for run in failed)


def seconds(figure: dict, side: str) -> str:
    value = figure.get(f"{side}_ns")
    return "" if value is None else f"{'>' * figure[f'{side}_censored']}{value / 1e9:.1f}"


def run_plans(options: argparse.Namespace, example: str) -> Rows:
    calibrated, duration = OUTPUT / f"{example}.yaml", DURATIONS[example]
    if not (options.only and calibrated.exists()):
        calibrated.unlink(missing_ok=True)
        wavetank(example, options.program, "run", EXAMPLES / example / "scenario.yaml", "--calibrate", calibrated)
    for number, (description, fault) in enumerate(plans.generate(options.seed)[example], 1):
        if options.only and number not in options.only:
            continue
        scenario = OUTPUT / f"{example}-{number}.yaml"
        scenario.write_text(json.dumps({"extends": calibrated.name, "name": scenario.stem,
                                        "workload": {"duration": duration}, "faults": [fault]}))
        (run,) = wavetank(scenario.stem, options.program, "run", scenario)["runs"]
        prediction = run["real"]["prediction"]
        figures = {figure["name"]: figure for figure in prediction["figures"]}
        verdicts = {key: prediction[key] for key in ("measured_verdict", "predicted_verdict")}
        times = {f"{side}_{name.replace(' ', '_')}_s": seconds(figures.get(name, {}), side)
                 for name in ("recovery time", "output gap") for side in ("measured", "predicted")}
        yield ({"example": example, "plan": number, "fault": description, **verdicts, **times},
               set(verdicts.values()) != {"passed", "failed"})


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("measurement", choices=("sweeps", "search", "plans"))
    parser.add_argument("names", nargs="*", help="variants of the consumer, or examples (default: all)")
    parser.add_argument("--seed", type=int, default=1, help="of the plans (default: 1)")
    parser.add_argument("--only", type=int, nargs="+", metavar="PLAN", help="these plans, with the last calibration")
    parser.add_argument("--budget", help="of each sweep or search")
    options = parser.parse_intermixed_args()
    measure, known = (run_plans, DURATIONS) if options.measurement == "plans" else (try_consumer, VARIANTS)
    if unknown := set(options.names) - set(known):
        parser.error(f"unknown: {', '.join(sorted(unknown))}; choose from {', '.join(known)}")
    table, status = csv.writer(sys.stdout, lineterminator="\n"), 0
    for index, (row, right) in enumerate(each for name in options.names or known for each in measure(options, name)):
        if index == 0:
            table.writerow(row)
        table.writerow(row.values())
        sys.stdout.flush()
        status |= not right
    return status


if __name__ == "__main__":
    sys.exit(main())
