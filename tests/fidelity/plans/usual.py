"""Compares the rows of `run --usual-failures` with a real Flink in virtual time, on one TaskManager and on two.

It prints the verdict, the restarts and the time to detect the failure, for each kept run and 20 simulated seeds. That
needs no Kafka. --measure first runs the rows that are not kept yet. The outages of the store and of Kafka's controller
cannot run, because a real run has a folder for the one and the broker's own process for the other. Exits with 4 if a
row differs or is not measured, and with 1 if one cannot be run.
"""
import argparse
import gzip
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

from compare import GOAL_MISSED, SEEDS, print_figure
from measure import BUILD, build, run_scenario, with_processes
from outcome import MEASURED, read_rows, write_rows
from plan import Plan
from production import figures_of, simulate
from settings import Settings, prefixed

FIGURES = MEASURED / "flink-usual.jsonl"
FAILURES = ("crash", "silent-machine", "spot-reclaim", "deploy", "node-upgrade", "coordinator", "broker")
COMPARED = ("verdict", "restarts", "detection_s")


class Row(NamedTuple):
    failure: str
    workers: int
    attempts: int = 0  # of the fixed-delay strategy; 0: Flink's default strategy

    def summary(self) -> str:
        workers = "one TaskManager" if self.workers == 1 else "two TaskManagers"
        return f"{workers}{f', {self.attempts} restart attempts' if self.attempts else ''}: {self.failure}"


ROWS = [*(Row(failure, workers) for workers in (1, 2) for failure in FAILURES), Row("crash", 1, 3), Row("crash", 2, 3)]


def plan_of(number: int) -> Plan:
    row = ROWS[number - 1]
    engine = {"profile": "flink-2", "checkpoint": {"interval": "10s"}, "transaction_timeout": "15min"}
    flink = {"execution.checkpointing.interval": "10s", "restart-strategy.type": "exponential-delay",
             "heartbeat.interval": "10s", "heartbeat.timeout": "50s", "taskmanager.numberOfTaskSlots": 2 // row.workers,
             "execution.checkpointing.externalized-checkpoint-retention": "RETAIN_ON_CANCELLATION"}
    if row.attempts:
        engine["restart"] = {"strategy": "fixed", "initial": "1s", "attempts": row.attempts}
        flink |= {"restart-strategy.type": "fixed-delay", "restart-strategy.fixed-delay.attempts": row.attempts}
    arguments = {"stateful": True, "guarantee": "EXACTLY_ONCE", "producer.transaction.timeout.ms": 900_000,
                 "resubmit": "checkpoint" if row.failure == "deploy" else "never", **prefixed("flink", flink)}
    model = {"engine": engine, "flink_high_availability": "disabled"}
    return Plan(number, "flink", Settings(model, arguments, [], safe=True, rate=2, exactly_once=True, stateful=True),
                row.summary(), {})


def job_of(plan: Plan) -> dict:
    job, workers = plan.scenario(), ROWS[plan.number - 1].workers
    del job["kafka"], job["faults"]  # the brokers keep their default timers
    job["cluster"]["workers"] = {"count": workers, "slots": 2 // workers}
    job["workload"]["duration"], job["expect"]["converge_within"] = "160s", "2min"
    return job | {"failures": {"restart_after": "30s"}}


def settings_of(program: str, job: dict, failure: str) -> list[str]:
    """The overrides of that usual failure. A real run knows neither the cycle's phases nor who owns a task."""
    with tempfile.TemporaryDirectory() as name:
        Path(name, "job.yaml").write_text(json.dumps(job))
        subprocess.run([program, "run", "job.yaml", "--usual-failures", "--only", failure, "--seed", "1", "--failures",
                        "", "--json", "results.json"], cwd=name, capture_output=True, check=False)
        (scenario,) = json.loads(Path(name, "results.json").read_text())["scenarios"]
    return [each.replace(" phase: any,", "").replace("any 1 of owner-of(*)", "worker-1")
            for each in scenario["usual_failure"]["settings"]]


def as_options(settings: list[str]) -> list[str]:
    return [word for setting in settings for word in ("--set", setting)]


def measure(program: str, plan: Plan) -> dict | None:
    print(f"row {plan.number}, {plan.fault_summary}", flush=True)
    job, folder = job_of(plan), BUILD / "usual" / str(plan.number)
    settings = settings_of(program, job, ROWS[plan.number - 1].failure)
    run, report = run_scenario(program, folder, with_processes(job, plan), "--deterministic", "--seed", "1",
                               *as_options(settings))
    if run is None:
        print(f"  no verdict, so the row is not kept; see {report}", flush=True)
        return None
    with gzip.open(folder / run["real"]["record"]) as record:
        events = [line["event"] for line in map(json.loads, record) if "event" in line]
    restarts_s = [each["at_ns"] / 1e9 for each in events if each["text"] == "job.restarting"]
    workers = range(1, ROWS[plan.number - 1].workers + 1)  # node 0 is the JobManager
    ready = [each for each in events if each["kind"] == "ready" and each["node"] in workers][0]
    started_ns = max(each["at_ns"] for each in events
                     if (each["kind"], each["node"]) == ("started", ready["node"]) and each["at_ns"] <= ready["at_ns"])
    # Flink counts no restart when its JobManager is replaced, but the model does.
    compared = COMPARED[:1] if ROWS[plan.number - 1].failure in ("deploy", "coordinator") else COMPARED
    real = figures_of(run, len(restarts_s), restarts_s, 0)._asdict()
    return {"plan": plan.number, "summary": plan.fault_summary, "real": {name: real[name] for name in compared},
            "startup_ms": (ready["at_ns"] - started_ns) // 10**6, "scenario": job, "settings": settings}


def compare(program: str, row: dict) -> bool:
    """Prints a row, and returns whether each real figure is within the range of the seeds."""
    seeds = [simulate(program, row, seed, *as_options(row["settings"])) for seed in range(1, SEEDS + 1)]
    print(f"{row['plan']:3} {row['summary']}")
    agree = [print_figure(name, value, [getattr(figures, name) for figures in seeds])
             for name, value in row["real"].items()]
    return all(agree)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--measure", action="store_true")
    parser.add_argument("--only", type=int, nargs="+", metavar="ROW", help="only these rows, also if they are kept")
    options = parser.parse_args()
    numbers, complete = options.only or range(1, len(ROWS) + 1), True
    if options.measure:
        build("flink")
        for number in options.only or sorted(set(numbers) - {row["plan"] for row in read_rows(FIGURES)}):
            if row := measure(options.program, plan_of(number)):
                write_rows(FIGURES, {each["plan"]: each for each in [*read_rows(FIGURES), row]})
            complete &= row is not None
    print("The usual failures, on Flink in virtual time")
    agree = [compare(options.program, row) for row in read_rows(FIGURES) if row["plan"] in numbers]
    print(f"  {sum(agree)} of {len(agree)} measured rows agree; {len(numbers) - len(agree)} are not measured.")
    return 1 if not complete else 0 if sum(agree) == len(numbers) else GOAL_MISSED


if __name__ == "__main__":
    sys.exit(main())
