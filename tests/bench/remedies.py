"""How much of the best simulated gain the first remedy of an ordinary run has. Exits with 4 below 80 %.

usage: remedies.py PROGRAM [JOB...]

The jobs are the catalogue's large ones and those in remedies/. The best remedy is found by `run --remedies`, which also
simulates those that an ordinary run leaves out. A gain is the time saved in the longest recovery.
"""

import json
import sys
import tempfile
from pathlib import Path

from measuring import measure
from production import JOBS

MISSED = 4  # the exit code for a missed goal; an error has 1
GOAL = 0.8
FILES = sorted(Path(__file__).resolve().parent.glob("remedies/*.yaml"))
ALL_JOBS = {job: job for job in JOBS} | {path.stem: path for path in FILES}


def remedies_of(program, job, *options):
    with tempfile.TemporaryDirectory() as folder:
        command = [program, "run", job, "--seed", "1", "-j", "1", "--timeout", "20min", "--failures", "",
                   "--json", "r.json", *options]
        measure(command, Path(folder), (0, 1, 6))
        return json.loads((Path(folder) / "r.json").read_text())["runs"][0]["remedies"]


def recovery_seconds(figures):
    return (figures["recovery_time_ns"] or 0) / 1e9


def judge(program, name):
    """Prints a job's rows, and returns whether it meets the goal."""
    advised = remedies_of(program, ALL_JOBS[name])
    tried = [remedy for remedy in remedies_of(program, ALL_JOBS[name], "--remedies") if remedy["trial"]]
    if not tried:
        print(f"{name:18} no remedy applies")
        return True
    if failed := [remedy for remedy in tried if remedy["trial"]["error"]]:
        print(f"{name:18} missed: {failed[0]['id']} was not simulated, because {failed[0]['trial']['error']}")
        return False
    whole = recovery_seconds(tried[0]["trial"]["before"])
    gains = {remedy["id"]: whole - recovery_seconds(remedy["trial"]["after"]) for remedy in tried}
    best = max(gains.values())
    first = gains.get(advised[0]["id"], 0) if advised else 0
    # An ordinary run may leave out what saves less than 5 s or a tenth, and must not advise what does harm.
    notable = best >= max(5, whole / 10)
    met = first >= GOAL * best if notable else first >= -whole / 20
    share = f"{first / best:.0%} of the best gain" if notable else "none gains much"
    print(f"{name:18} recovery {whole:.0f} s; first: {advised[0]['id'] if advised else 'none'}, {share}: "
          f"{'met' if met else 'missed'}")
    for remedy in tried:
        estimate = f"estimated {remedy['estimated_gain_ns'] / 1e9:.0f} s of the {remedy['shortens'].replace('_', ' ')}"
        print(f"{'':20}{remedy['id']:28} {gains[remedy['id']]:6.0f} s  {estimate}", flush=True)
    return met


def main(program, *names):
    if unknown := set(names) - set(ALL_JOBS):
        sys.exit(f"unknown job '{min(unknown)}'; choose from {', '.join(ALL_JOBS)}")
    results = [judge(Path(program).resolve(), name) for name in names or ALL_JOBS]
    print(f"{sum(results)} of {len(results)} jobs meet the goal")
    return 0 if all(results) else MISSED


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
