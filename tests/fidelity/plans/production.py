"""Compares the model with a real Flink in virtual time, on drawn plans with production's intervals and timeouts.

It prints the verdict, the restarts and the time to detect the failure, for each kept run and 20 simulated seeds. The
plans with a partition or delay of a chosen length also have the timed-out checkpoint triggers and the slowest result.
That needs no Kafka. --measure first runs the plans that are not kept yet; other load on the machine does not change
their figures. Exits with 4 if a plan differs or is not measured, and with 1 if one cannot be run.
"""
import argparse
import gzip
import json
import os
import random
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

from compare import GOAL_MISSED, SEEDS, print_figure
from measure import BUILD, build, run_scenario, with_processes
from outcome import MEASURED, outcome_of, read_rows, write_rows
from plan import Plan
from settings import Settings, prefixed

FIGURES = MEASURED / "flink-production.jsonl"
DRAWN_PLANS = 10
# The later plans have a chosen length, on either side of each timeout: (kind, seconds, added milliseconds).
NETWORK_FAULTS = [("partition", 8, 0), ("partition", 20, 0), ("partition", 24, 0), ("partition", 37, 0),
                  ("partition", 45, 0), ("partition", 62, 0), ("partition", 120, 0),
                  ("delay", 30, 200), ("delay", 40, 2000), ("delay", 40, 6000)]
PLANS = DRAWN_PLANS + len(NETWORK_FAULTS)
KAFKA_MESSAGES = ["log.produce", "log.produced", "log.fetch", "log.fetched", "log.end-transaction",
                  "log.transaction-ended"]
FIGURES_OF_DRAWN_PLANS = ("verdict", "restarts", "detection_s")
TRIGGER_TIMEOUT = re.compile(r"Triggering Checkpoint \d+ for job \w+ failed due to \S+TimeoutException")
RPC_LINKS = "coordinator-1 <-> workers"
HEARTBEAT_INTERVAL_S, HEARTBEAT_TIMEOUT_S = 10, 50  # Flink's defaults


class Figures(NamedTuple):
    verdict: str
    restarts: int
    detection_s: float | None  # from the fault until the job first fails; None: it never does
    trigger_timeouts: int
    slowest_s: float  # the highest latency of a result


def draw_settings(draw: random.Random, intervals_s: tuple[int, int]) -> Settings:
    interval, delay, exactly_once = draw.choice(intervals_s), draw.choice((None, 10, 30)), draw.random() < 0.7
    engine = {"profile": "flink-2", "checkpoint": {"interval": f"{interval}s"}, "transaction_timeout": "15min"}
    flink = {"execution.checkpointing.interval": f"{interval}s", "restart-strategy.type": "exponential-delay",
             "heartbeat.interval": f"{HEARTBEAT_INTERVAL_S}s", "heartbeat.timeout": f"{HEARTBEAT_TIMEOUT_S}s"}
    summary = ["exactly once" if exactly_once else "at least once", f"checkpoints every {interval} s"]
    if delay:
        engine["restart"] = {"strategy": "fixed", "initial": f"{delay}s", "attempts": 100}
        flink |= {"restart-strategy.type": "fixed-delay", "restart-strategy.fixed-delay.delay": f"{delay}s"}
        summary.append(f"restarts after {delay} s")
    arguments = {"stateful": True, "guarantee": "EXACTLY_ONCE" if exactly_once else "AT_LEAST_ONCE",
                 "producer.transaction.timeout.ms": 900_000, **prefixed("flink", flink)}
    return Settings({"engine": engine}, arguments, summary, safe=True, rate=2, exactly_once=exactly_once, stateful=True)


def draw_network_plan(number: int, draw: random.Random) -> Plan:
    kind, length_s, added_ms = NETWORK_FAULTS[number - DRAWN_PLANS - 1]
    settings, worker, at_s = draw_settings(draw, (10, 20)), f"worker-{draw.randint(1, 2)}", draw.randint(32, 50)
    period = {"at": f"{at_s}s", "for": f"{length_s}s"}
    if kind == "partition":
        return Plan(number, "flink", settings, f"partition, {length_s}s", {"partition": worker, **period})
    settings.arguments["rpc.delay"] = f"{at_s * 1000},{length_s * 1000},{added_ms}"
    delay = {"link": "workers", "type": KAFKA_MESSAGES, "add": f"{added_ms}ms"}
    return Plan(number, "flink", settings, f"delay by {added_ms}ms, {length_s}s", {"delay": delay, **period})


def draw_plan(number: int) -> Plan:
    """The kinds of fault take turns, because ten independent draws would miss several."""
    draw = random.Random(f"production/{number}")
    if number > DRAWN_PLANS:
        return draw_network_plan(number, draw)
    settings, worker, at = draw_settings(draw, (30, 60)), f"worker-{draw.randint(1, 2)}", f"{draw.randint(62, 80)}s"
    short, long = f"{draw.randint(5, 35)}s", f"{draw.randint(55, 90)}s"  # on either side of the heartbeat timeout
    request = "log.end-transaction" if settings.exactly_once else "log.produce"
    faults = [
        (f"kill, {short}", {"at": at, "kill": worker, "restart_after": short}),
        (f"pause, {long}", {"at": at, "pause": worker, "for": long}),
        (f"partition, {long}", {"at": at, "partition": worker, "for": long}),
        (f"kill at {request}, {long}",
         {"on": {"message": request, "by": worker, "since": "30s"}, "kill": "here", "restart_after": long}),
        (f"replace, {short}", {"at": at, "replace": worker, "restart_after": short}),
        (f"stop, {short}", {"at": at, "stop": {"nodes": worker, "grace": "30s"}, "restart_after": short}),
        (f"kill broker, {long}", {"at": at, "kill": "broker-1", "restart_after": long}),
        (f"pause, {short}", {"at": at, "pause": worker, "for": short}),
        (f"partition, {short}", {"at": at, "partition": worker, "for": short}),
        (f"pause JobManager, {long}", {"at": at, "pause": "coordinator-1", "for": long})]
    return Plan(number, "flink", settings, *faults[(number - 1) % len(faults)])


def scenario_of(plan: Plan) -> dict:
    scenario = plan.scenario()
    del scenario["kafka"]  # the brokers keep their default timers
    scenario["workload"]["duration"], scenario["expect"]["converge_within"] = "150s", "5min"
    return scenario


def figures_of(run: dict, restarts: int, failures_s: list[float], trigger_timeouts: int) -> Figures:
    outcome, fault_s = outcome_of(run), run["ledger"][0]["start_ns"] / 1e9
    harms = [harm for harm in ("lost", "duplicated", "stalled") if getattr(outcome, harm)]
    return Figures(", ".join(["failed" if outcome.failed else "passed", *harms]), restarts,
                   round(max(failures_s[0] - fault_s, 0), 2) if failures_s else None, trigger_timeouts,
                   round(run["consumer"]["latency"]["max_ns"] / 1e9, 2))


def measure(program: str, plan: Plan) -> dict | None:
    summary, scenario = f"{', '.join(plan.settings.summary)}: {plan.fault_summary}", scenario_of(plan)
    print(f"plan {plan.number}, {summary}", flush=True)
    folder = BUILD / "production" / scenario["name"]
    run, report = run_scenario(program, folder, with_processes(scenario, plan), "--deterministic", "--seed", "1")
    if run is None:
        print(f"  no verdict, so the plan is not kept; see {report}", flush=True)
        return None
    return {"plan": plan.number, "summary": summary, **read_run(plan, folder, run)}


def read_run(plan: Plan, folder: Path, run: dict) -> dict:
    record_path, scenario = folder / run["real"]["record"], scenario_of(plan)
    with gzip.open(record_path) as record:
        events = [line["event"] for line in map(json.loads, record) if "event" in line]
    restarts_s = [each["at_ns"] / 1e9 for each in events if each["text"] == "job.restarting"]
    if delay := plan.fault.get("delay"):  # the application's relay has delayed the RPCs
        scenario["faults"].append(plan.fault | {"delay": {"link": RPC_LINKS, "add": delay["add"]}})
    ready = [each for each in events if each["kind"] == "ready"][-1]
    started_ns = max(each["at_ns"] for each in events if (each["kind"], each["node"]) == ("started", ready["node"]))
    # A restart aborts the pending checkpoint, but Flink still logs the timeout of its trigger.
    log = record_path.with_name("coordinator-1.log").read_text().partition("to RESTARTING")[0]
    timeouts = TRIGGER_TIMEOUT.findall(log)
    real = figures_of(run, len(restarts_s), restarts_s, len(timeouts))._asdict()
    return {"real": real if plan.number > DRAWN_PLANS else {name: real[name] for name in FIGURES_OF_DRAWN_PLANS},
            "startup_ms": (ready["at_ns"] - started_ns) // 10**6, "scenario": scenario}


def simulate(program: str, row: dict, seed: int, *more: str) -> Figures:
    """One seed, because a suite keeps no timeline of a run that passes. Loading classes takes no virtual time."""
    startup = f"engine.startup={{process: {row['startup_ms']}ms, first_tasks: 0s, tasks: 0s, snapshot: 0s}}"
    with tempfile.TemporaryDirectory() as name:
        Path(name, "plan.yaml").write_text(json.dumps(row["scenario"]))
        done = subprocess.run([program, "run", "plan.yaml", "--set", startup, "--seed", str(seed), "--failures", "",
                               "--json", "results.json", *more], cwd=name, capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1, 6):
            sys.exit(f"plan {row['plan']} cannot be simulated:\n{done.stdout}{done.stderr}")
        (run,) = json.loads(Path(name, "results.json").read_text())["runs"]
    failures_s = [float(line.split()[0]) for line in run["timeline"] if " job.failing" in line]
    timeouts = sum("trigger-timed-out" in line for line in run["timeline"])
    figures = figures_of(run, run["counts"]["restarts"], failures_s, timeouts)
    return figures._replace(verdict="inconclusive") if done.returncode == 6 else figures


def compare(program: str, row: dict) -> bool:
    """Prints a plan, and returns whether each real figure is within the range of the seeds."""
    seeds = [simulate(program, row, seed) for seed in range(1, SEEDS + 1)]
    print(f"{row['plan']:3} {row['summary']}")
    return all([print_figure(name, value, [getattr(figures, name) for figures in seeds])
                for name, value in row["real"].items()])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--measure", action="store_true")
    parser.add_argument("--only", type=int, nargs="+", metavar="PLAN", help="only these plans, also if they are kept")
    options = parser.parse_args()
    numbers, complete = options.only or range(1, PLANS + 1), True
    if options.measure:
        build("flink")
        for number in options.only or sorted(set(numbers) - {row["plan"] for row in read_rows(FIGURES)}):
            if row := measure(options.program, draw_plan(number)):
                write_rows(FIGURES, {each["plan"]: each for each in [*read_rows(FIGURES), row]})
            complete &= row is not None
    print("Drawn plans with production's timeouts, on Flink in virtual time")
    agree = [compare(options.program, row) for row in read_rows(FIGURES) if row["plan"] in numbers]
    print(f"  {sum(agree)} of {len(agree)} measured plans agree; {len(numbers) - len(agree)} are not measured.")
    return 1 if not complete else 0 if sum(agree) == len(numbers) else GOAL_MISSED


if __name__ == "__main__":
    sys.exit(main())
