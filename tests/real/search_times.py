"""Measures how long `wavetank test` takes to its verdict on each scenario, and prints CSV. It also takes a release.

A search is interrupted at its first confirmed failure or at the end of its standard set, because the figure is known
then. Each result stays in the output folder, so a second call goes on where the first one ended. The CPU time is that
of the whole machine, which must otherwise be idle.
"""
import argparse
import contextlib
import csv
import json
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

MILESTONES = ("Confirmed: ", "The standard set is complete")


def busy_seconds() -> float:
    user, nice, system, _, _, interrupts, soft = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + interrupts + soft) / os.sysconf("SC_CLK_TCK")


def running_clusters() -> set[bytes]:
    """The servers of one cluster have their properties in one folder."""
    folders = set()
    for path in Path("/proc").glob("[0-9]*/cmdline"):
        with contextlib.suppress(OSError):
            words = path.read_bytes().split(b"\0")
            if words[-3:-2] == [b"kafka.Kafka"]:
                folders.add(os.path.dirname(words[-2]))
    return folders


def verdict_of(results: dict, search: dict) -> str:
    """Without the interruption, and without combinations."""
    if search.get("found_after_ns"):
        return "failed"
    if not search.get("standard_time_ns"):
        return results["verdict"]
    return "inconclusive" if any(scenario["reasons"] for scenario in results["scenarios"]) else "passed"


def measure(options: argparse.Namespace, scenario: Path, folder: Path) -> dict:
    log, report = folder / "report.txt", folder / "results.json"
    report.unlink(missing_ok=True)
    began, busy, clusters = time.monotonic(), busy_seconds(), set()
    command = [options.program, "test", scenario, "--budget", options.budget, "--failures", folder, "--json", report]
    with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output) as process:
        while process.poll() is None and not any(text in log.read_text(errors="replace") for text in MILESTONES):
            clusters |= running_clusters()
            time.sleep(1)
        seconds, busy = time.monotonic() - began, busy_seconds() - busy
        process.send_signal(signal.SIGINT)
    results: dict = json.loads(report.read_text()) if report.exists() else {"verdict": "no result", "runs": []}
    search = (results.get("real_searches") or [{}])[0]
    standard = [fault["state"] for fault in search.get("faults", []) if fault["standard"]]
    known = search.get("found_after_ns") or search.get("standard_time_ns")
    causes = [(run["real"].get("cause") or {}).get("pattern", "") for run in results["runs"] if run["failing"]]
    return {"scenario": folder.name, "verdict": verdict_of(results, search), "cause": " ".join(causes),
            "tried": len(standard) - standard.count("not_tried"), "of": len(standard), "runs": search.get("runs", 0),
            "clusters": len(clusters), "seconds": round(known / 1e9 if known else seconds), "cpu_s": round(busy)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("output", type=Path, help="a folder for the results of this program")
    parser.add_argument("scenarios", type=Path, nargs="+")
    parser.add_argument("--budget", default="10min")
    options = parser.parse_args()
    table = csv.writer(sys.stdout, lineterminator="\n")
    for index, scenario in enumerate(options.scenarios):
        folder = options.output / f"{scenario.resolve().parent.name}-{scenario.stem}"
        folder.mkdir(parents=True, exist_ok=True)
        kept = folder / "row.json"
        row = json.loads(kept.read_text()) if kept.exists() else measure(options, scenario, folder)
        if row["of"]:
            kept.write_text(json.dumps(row))
        if index == 0:
            table.writerow(row)
        table.writerow(row.values())
        sys.stdout.flush()


if __name__ == "__main__":
    main()
