"""Runs a scenario on a real Flink with `--real`, and prints its recovery next to the predicted one, phase by phase.

usage: measure.py PROGRAM CLASSES [--runs N] [SCENARIO…]

SCENARIO is a file, or the name of one in this folder, in catch_up/ or in endings/ (default: all of them). CLASSES is
Maven's output for real/. For a scenario in endings/, how the job ends is compared instead, and a difference gives exit
code 1. For one in catch_up/, the figures of catch_up.py are measured too.
Phases are cut as the simulator cuts them: from the JobManager's log, and from what the job's sources write of their
progress.
"""
import argparse
import bisect
import itertools
import pathlib
import re
import shutil
import statistics
import sys
import time

import yaml

import catch_up
import endings
import fidelity
import real_flink
import real_run
from flink_settings import number
from real_engine import EngineError

HERE = pathlib.Path(__file__).parent
SLACK_S = 0.5  # how far behind still counts as level, and how long it must stay so: as in the simulator
HOLD_S = 2
STEADY_S = 5
STATE_OF_A_KEY = 40  # bytes of a key's state in the simulator, of which engine.weight.state makes more
LARGE_HEAP = ("-Xms2g", "-Xmx2g")  # for the state of the scenarios in catch_up/, and its copy during a checkpoint
OWN_SHARE = 0.1  # in those, the share of a record's cost that Flink's own CPU time may replace; more slows the job
# The real checkpoint directory is fast, so the job sleeps for as long as the scenario's slow store takes.
SNAPSHOT_MS = {"checkpoint-always-times-out": 2100}


class Progress:
    """How far all sources are, from the files in which each writes: time in ms, attempt, partition, offset."""

    def __init__(self, folder, rate):
        self.rate = rate
        lines = sorted(tuple(map(int, line.split())) for file in folder.iterdir()
                       for line in file.read_text().splitlines(keepends=True) if line.endswith("\n"))
        self.times, self.totals, self.attempts = [], [], []
        partitions = {}
        for at, attempt, partition, offset in lines:
            if attempt >= partitions.get(partition, (0, 0))[0]:
                partitions[partition] = attempt, offset
            self.times.append(at / 1000)
            self.totals.append(sum(offset for _, offset in partitions.values()))
            self.attempts.append(min(attempt for attempt, _ in partitions.values()))

    def total(self, at):
        return self.totals[max(0, bisect.bisect_right(self.times, at) - 1)]

    def behind(self, at):
        """Seconds behind the load, but for a constant: records come at a steady rate."""
        return at - self.total(at) / self.rate

    def usual(self, until):
        """The median and the range of that in the seconds before."""
        behind = [self.behind(until - step / 20) for step in range(STEADY_S * 20)]
        return statistics.median(behind), max(behind) - min(behind)


def logged(log, pattern):
    """When the JobManager logged something, and what."""
    return [(int(line.group(1)) / 1000, line.group(2))
            for line in re.finditer(rf"^(\d+) .*?({pattern})", log, re.MULTILINE)]


def recovery(log, progress, struck, healed, now):
    """The phases of a recovery, in seconds; None if it was not over by `now`. `healed` is when a pause ended."""
    usual, _ = progress.usual(struck)
    level_since, ended = None, None
    for step in range(int((now - struck) * 20)):
        at = struck + step / 20
        if progress.behind(at) - usual > SLACK_S:
            level_since = None
        elif level_since is None:
            level_since = at
        elif at - level_since >= HOLD_S:
            ended = level_since
            break
    if ended is None:
        return None
    failed = [at for at, _ in logged(log, "switched from state RUNNING to RESTARTING") if struck <= at < ended]
    restarted = [at for at, _ in logged(log, "switched from state RESTARTING to RUNNING") if struck <= at < ended]
    if not failed:  # No task was lost: once the fault is over, all is catching up.
        return dict.fromkeys(fidelity.PHASES, 0) | {"catch up": max(0, ended - healed), "total": ended - struck}
    newest = restarted[-1]
    deployed = min(at for at, _ in logged(log, "to DEPLOYING") if at >= newest)
    running = max(at for at, _ in logged(log, "INITIALIZING to RUNNING") if newest <= at < ended)
    peak = progress.total(struck)
    attempt = max(progress.attempts)
    replayed = next(at for at, total, oldest in zip(progress.times, progress.totals, progress.attempts, strict=True)
                    if oldest == attempt and total >= peak)
    replayed = max(running, replayed)
    cuts = [struck, failed[0], deployed, running, replayed, max(replayed, ended)]
    phases = dict(zip(fidelity.PHASES, (end - begin for begin, end in itertools.pairwise(cuts)), strict=False))
    return phases | {"total": cuts[-1] - struck, "restarts": len(restarted)}


def core_wanted_s():
    """Seconds in which a process of this machine had to wait for a core, as Linux counts them; 0 where it does not."""
    counted = pathlib.Path("/proc/pressure/cpu")
    return int(re.search(r"total=(\d+)", counted.read_text()).group(1)) / 1e6 if counted.exists() else 0


def check(scenario):
    """Says what of a scenario cannot be done here before anything has been started."""
    job, faults = scenario["job"], scenario["faults"]
    possible = len(faults) == 1 and {"kill", "pause"} & faults[0].keys()
    if [len(job[part]) for part in ("sources", "operators", "sinks")] != [1, 1, 1]:
        raise EngineError("only a job of one source, one window and one sink can be measured")
    if not possible or faults[0].get("on", {}).get("event") != "checkpoint.completed":
        raise EngineError("only one fault can be measured, a kill or a pause on: checkpoint.completed")


def checkpoint_spans(log):
    return [(at - int(text.rpartition("=")[2]) / 1000, at)
            for at, text in logged(log, r"Completed checkpoint .*checkpointDuration=\d+")]


def window_job(scenario, folder):
    """The system properties of Job.java."""
    job, engine = scenario["job"], scenario["engine"]
    (source,), (operator,), (sink,) = job["sources"], job["operators"], job["sinks"]
    return {"job": "Job", "source": source, "operator": operator, "sink": sink, "progress": folder / "progress",
            "partitions": int(job["sources"][source]["partitions"]),
            "cost_ns": round(number(engine["costs"]["per_record"]) * 1e9),
            "window_ms": round(number(job["operators"][operator]["window"]["tumbling"]) * 1000),
            "state_bytes": STATE_OF_A_KEY * int(engine["weight"]["state"])}


def run_flink(program, file, changes, folder):
    """The results and the JobManager's log. Deletes the checkpoints, which can be large."""
    try:
        return real_run.run(program, file, changes, folder), real_flink.log_in(folder)
    finally:
        shutil.rmtree(folder / "state", ignore_errors=True)


def measure_recovery(options, file, scenario, folder):
    """The phases of one recovery; for a scenario in catch_up/, also the figures of catch_up.py."""
    job = window_job(scenario, folder)
    job["progress"].mkdir()
    if sampled := file.resolve().parent.name == catch_up.FOLDER.name:
        job |= {"cpu": folder / "cpu", "own_ns": round(job["cost_ns"] * OWN_SHARE)}
        job["cpu"].mkdir()
    run, log = run_flink(options.program, file, {
        "job": {"operators": {job["operator"]: {"window": {"aggregate": "count"}}}},
        "engine": {"weight": {"record": 1}},
        "real": real_flink.section(options.classes, folder, scenario, job, LARGE_HEAP if sampled else ()),
    }, folder)
    (fault,) = run["ledger"]
    if not fault["touched"]:
        raise EngineError(f"the fault was not injected; see {folder}")
    if run["failing"]:
        print(f"  the run did not pass; see {folder}/report.txt", file=sys.stderr)
    times = fault["start_ns"], fault["end_ns"] or fault["start_ns"]  # a permanent fault has no end
    struck, healed = (run["real"]["began_unix_ms"] / 1000 + at / 1e9 for at in times)
    progress = Progress(job["progress"], number(scenario["workload"]["rate"]))
    if progress.usual(struck)[1] >= SLACK_S:
        raise EngineError(f"the job was not keeping up before the fault: raise its nth, or free the CPU; see {folder}")
    phases = recovery(log, progress, struck, healed, progress.times[-1])
    if not phases:
        raise EngineError(f"the job had not caught up when the input ended: raise workload.duration; see {folder}")
    if sampled:
        capacity = job["partitions"] * 1e9 / job["cost_ns"]
        phases |= catch_up.figures(job["cpu"], struck, phases, checkpoint_spans(log), capacity)
    return phases


def measure_ending(options, file, scenario, folder):
    """Copies one partition to another, exactly once."""
    engine = dict(scenario["engine"])
    engine.pop("request", None)  # lets the simulated store be slow without retries
    job = {"job": "CopyJob", "transaction_timeout_ms": round(number(engine.pop("transaction_timeout")) * 1000),
           "snapshot_ms": SNAPSHOT_MS.get(scenario["name"], 0), "freeze_after_checkpoint": 0}
    real = real_flink.section(options.classes, folder, scenario | {"engine": engine}, job) | {"verify": {"by": "id"}}
    # A log line comes too late for `phase: before-notify`. The commit that follows the notification can be held.
    faults = [fault | {"on": {"message": "log.end-transaction", "by": "workers", "nth": fault["on"]["nth"]}}
              for fault in scenario.get("faults", [])]
    run, log = run_flink(options.program, file, {"faults": faults, "real": real}, folder)
    return endings.Ending("switched from state FAILING to FAILED" in log, len(checkpoint_spans(log)),
                          run["counts"]["input_records"], run["counts"]["output_records"])


def main():
    parser = argparse.ArgumentParser(usage=__doc__.split("\n")[2].removeprefix("usage: "))
    parser.add_argument("program")
    parser.add_argument("classes")
    parser.add_argument("--runs", type=int, default=1)
    parser.add_argument("scenarios", nargs="*")
    options = parser.parse_intermixed_args()
    known = {file.stem: file for folder in (HERE, catch_up.FOLDER, endings.FOLDER)
             for file in sorted(folder.glob("*.yaml")) if not file.stem.startswith("published-")}
    files = [known.get(name, pathlib.Path(name)) for name in options.scenarios or known]
    for file in files:
        if not file.is_file():
            raise EngineError(f"{file} is neither a file nor one of: {', '.join(known)}")
    differs = False
    for file in files:
        # All values are texts with their units; and `on` is no yes.
        scenario = yaml.load(file.read_text(), yaml.BaseLoader)
        if file.resolve().parent == endings.FOLDER.resolve():
            for number_of_run in range(options.runs):
                folder = real_run.empty_folder(f"{file.stem}-{number_of_run + 1}")
                real = measure_ending(options, file, scenario, folder)
                differs |= not endings.compare(file.stem, endings.simulate(options.program, file), real)
            continue
        check(scenario)
        runs = []
        for number_of_run in range(options.runs):
            folder = real_run.empty_folder(f"{file.stem}-{number_of_run + 1}")
            began, wanted = time.monotonic(), core_wanted_s()
            phases = measure_recovery(options, file, scenario, folder)
            wanted = (core_wanted_s() - wanted) / (time.monotonic() - began)
            runs.append(phases)
            told = ", ".join(f"{phase} {value:.{5 if phase == 'rate' else 3}g}" for phase, value in phases.items())
            print(f"  {file.stem}, run {number_of_run + 1}: {told}; CPU contention for {wanted:.0%} of the time",
                  file=sys.stderr, flush=True)
        catch_up.compare(options.program, file, runs, catch_up.medians(runs), "20")
    return int(differs)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except EngineError as error:
        sys.exit(f"{error}")
    except KeyboardInterrupt:
        sys.exit(130)
