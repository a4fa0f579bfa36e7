"""Compares the models of Celery, Pulsar, Storm and Spark with the real systems in virtual time, on chosen plans.

It prints the lost and the duplicated results and the recovery time, for each kept run and 20 simulated seeds. That
needs none of the systems. --measure first runs the plans that are not kept yet; other load on the machine does not
change their figures. Exits with 4 if a plan is not measured, or differs by more than its known gaps,
and with 1 if one cannot be run.

The kept runs are of Celery 5.7.0, Storm 2.8.2, Spark 4.0.5 and Pulsar 4.0.7, standalone.
"""
import argparse
import gzip
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

from compare import GOAL_MISSED, SEEDS, print_figure
from measure import BUILD, EXAMPLES, HERE, run_scenario
from outcome import MEASURED, outcome_of, read_rows, write_rows

Json = dict[str, Any]
FIGURES, APPLICATIONS, FOLDER = MEASURED / "systems.jsonl", HERE / "applications", BUILD / "systems"
RATE, INPUT_S = 4, 60
WORKLOAD = {"rate": f"{RATE}/s", "duration": f"{INPUT_S}s"}
COPY_JOB = {"sources": {"records": {"partitions": 1}},
            "sinks": {"results": {"from": "records", "partitions": 1, "mode": "plain"}}}
JAVA_CLASSES = {"storm": "StormCopy", "spark": "SparkCopy"}


class Plan(NamedTuple):
    system: str
    kind: str
    node: str  # of the real application
    seconds: int  # until the node is back
    safe: bool = False  # Celery acknowledges late, and waits for confirms

    def summary(self) -> str:
        return f"{self.system}{', safe settings' * self.safe}: {self.kind} {self.node}, {self.seconds} s"

    def fault(self, nodes: str, startup_ms: int = 0) -> Json:
        """It comes between two triggers of Spark and two commits of Storm."""
        length = "restart_after" if self.kind == "kill" else "for"
        return {"at": "7100ms", self.kind: nodes, length: f"{self.seconds * 1000 + startup_ms}ms"}


class KnownGap(NamedTuple):
    size: float  # as measured, from the real figure to the nearest seed
    reason: str


PLANS = dict(enumerate([
    Plan("celery", "kill", "worker", 5), Plan("celery", "kill", "worker", 5, safe=True),
    Plan("celery", "kill", "rabbit", 10, safe=True), Plan("celery", "partition", "worker", 20, safe=True),
    Plan("celery", "pause", "rabbit", 20, safe=True),
    Plan("pulsar", "kill", "pulsar", 8), Plan("pulsar", "pause", "pulsar", 20), Plan("pulsar", "kill", "consumer", 5),
    Plan("pulsar", "pause", "consumer", 35), Plan("pulsar", "partition", "pulsar", 10),
    Plan("storm", "kill", "worker", 5), Plan("storm", "pause", "worker", 10), Plan("storm", "kill", "broker", 10),
    Plan("storm", "pause", "broker", 35), Plan("storm", "partition", "broker", 20),
    Plan("spark", "kill", "worker", 5), Plan("spark", "pause", "worker", 20), Plan("spark", "kill", "broker", 10),
    Plan("spark", "pause", "broker", 35), Plan("spark", "partition", "broker", 20)], start=1))
KNOWN_GAPS = {
    (3, "recovery_s"): KnownGap(10.5, "The real callers wait, so fewer tasks are refused, and the backlog is larger."),
    (4, "duplicated"): KnownGap(2, "A timed-out call can still arrive in the model. The real ones never connected."),
    (5, "recovery_s"): KnownGap(2, "The real API refused 12 tasks, and the model's producer waited for the broker."),
    (11, "duplicated"): KnownGap(1, "The spout first commits after 500 ms. The real input began only after that."),
    (14, "recovery_s"): KnownGap(0.7, "The results were written in time, but their consumer had to fetch again.")}
# The model's nodes, where one real process holds several of them.
MODEL_NODES = {("celery", "rabbit"): "broker-1", ("pulsar", "pulsar"): "broker-1, bookie-1",
               ("spark", "worker"): "coordinator-1, worker-1"}


def job_of(plan: Plan) -> Json:
    """A job states its right output, so it needs no runs without faults."""
    example = EXAMPLES / plan.system
    classes = f"{FOLDER}/classes:{example}/build/classes:{example}/build/dependency/*"
    command = ["java", f"@{example}/jvm.options", "-cp", classes, JAVA_CLASSES[plan.system]]
    return {"system": "kafka-consumer", "cluster": {"workers": {"count": 1}, "brokers": {"count": 1}},
            "job": COPY_JOB, "workload": WORKLOAD, "expect": {"guarantee": "at_least_once"},
            "real": {"worker": {"command": command}, "verify": {"by": "id"}, "predict": False}}


def application_of(plan: Plan) -> Json:
    records = {"file": str(EXAMPLES / "celery/orders.jsonl"), "records": RATE * INPUT_S, "rate": f"{RATE}/s",
               "unique": "id", "http": "http://api:8000/records", "timeout": "2min"}
    python = ["python3", str(APPLICATIONS / f"{plan.system}_calls.py")]
    broker, recipe, reader, ready = {"celery": ("rabbit", "rabbitmq", "worker", " ready."),
                                     "pulsar": ("pulsar", "pulsar", "consumer", "subscribed")}[plan.system]
    options = ["--safe"] * plan.safe
    return {"system": "application", "kafka": {"enabled": False},
            "services": {broker: {"use": recipe}, "sink": {"http": True, "port": 8001}},
            "programs": {"api": {"command": [*python, "api", *options], "port": 8000},
                         reader: {"command": [*python, reader, *options], "ready": ready}},
            "inputs": {"records": records}}


def model_of(plan: Plan, startup_ms: int) -> Json:
    """`startup_ms` is the time that the restarted real process took until it worked again."""
    one, kafka = {"count": 1}, {"count": 1, "replication": "kafka"}
    quick_start = {"broker_startup": "10ms"}
    settings: dict[str, Json] = {
        "celery": {"cluster": {"workers": one | {"concurrency": 4}},
                   "celery": {"acks_late": plan.safe, "confirm_publish": plan.safe,
                              "task": {"duration": "400ms", "max_retries": 0}}},
        "pulsar": {"cluster": {"brokers": one, "bookies": one},
                   "pulsar": {"ensemble_size": 1, "write_quorum": 1, "ack_quorum": 1}},
        "storm": {"cluster": {"workers": one, "brokers": kafka}, "job": COPY_JOB, "kafka": quick_start,
                  "storm": {"worker": {"startup": "1ms"}}},
        "spark": {"cluster": {"workers": one, "brokers": kafka}, "job": COPY_JOB, "kafka": quick_start,
                  "spark": {"trigger": "5s", "batch_overhead": "1ms",
                            "startup": {"driver": "10ms", "first_batch": "10ms", "executor": "10ms"}}}}
    nodes = MODEL_NODES.get((plan.system, plan.node), f"{plan.node}-1")
    return {"version": 1, "name": plan.system, "system": plan.system, "workload": WORKLOAD,
            "faults": [plan.fault(nodes, startup_ms)], **settings[plan.system]}


def figures_of(run: Json) -> Json:
    outcome = outcome_of(run)
    return {"lost": outcome.lost, "duplicated": outcome.duplicated, "recovery_s": outcome.recovery_s}


def startup_ms_of(record: Path, name: str) -> int:
    """From the node's restart until it first fetches or calls a service, or else until it is ready or is called."""
    with gzip.open(record) as file:
        lines = [json.loads(line) for line in file]
    node = [each["name"] for each in lines[0]["header"]["nodes"]].index(name)
    events = [line["event"] for line in lines if "event" in line and line["event"]["node"] == node]
    started_ns = max(each["at_ns"] for each in events if each["kind"] == "started")
    requests = [line["exchange"] for line in lines if "exchange" in line and line["exchange"]["client"] == node]
    calls = [line["exchange"] for line in lines if "exchange" in line and line["exchange"]["server"] == node]
    signs = [each for each in requests if each["api"] in ("Fetch", "service")]
    signs = signs or [each for each in events if each["kind"] == "ready"] or calls
    return int(min(each["at_ns"] for each in signs if each["at_ns"] >= started_ns) - started_ns) // 10**6


def measure(program: str, number: int) -> Json | None:
    plan, folder = PLANS[number], FOLDER / f"plan-{number}"
    print(f"plan {number}, {plan.summary()}", flush=True)
    scenario, more = {"version": 1, "name": plan.system, "faults": [plan.fault(f"{plan.node}-1")]}, []
    if plan.system in JAVA_CLASSES:
        subprocess.run(["javac", "-proc:none", "-cp", f"{EXAMPLES / plan.system}/build/dependency/*", "-d",
                        FOLDER / "classes", APPLICATIONS / f"{JAVA_CLASSES[plan.system]}.java"], check=True)
        scenario |= job_of(plan)
    else:
        scenario |= application_of(plan)
        more = ["--reference", str(FOLDER / f"{plan.system}{'-safe' * plan.safe}.reference.jsonl.gz")]
    run, report = run_scenario(program, folder, scenario, "--deterministic", "--seed", "1", *more)
    if run is None or not run["ledger"]:
        print(f"  no verdict, so the plan is not kept; see {report}", flush=True)
        return None
    startup_ms = startup_ms_of(folder / run["real"]["record"], f"{plan.node}-1") if plan.kind == "kill" else 0
    return {"plan": number, "summary": plan.summary(), "real": figures_of(run), "startup_ms": startup_ms}


def simulate(program: str, scenario: Json) -> list[Json]:
    with tempfile.TemporaryDirectory() as name:
        Path(name, "plan.yaml").write_text(json.dumps(scenario))
        done = subprocess.run([program, "run", "plan.yaml", "--seeds", str(SEEDS), "--max-fail", "0", "--failures", "",
                               "--json", "results.json"], cwd=name, capture_output=True, text=True, check=False)
        if done.returncode not in (0, 1, 6):
            sys.exit(f"{json.dumps(scenario)} cannot be simulated:\n{done.stdout}{done.stderr}")
        return list(json.loads(Path(name, "results.json").read_text())["runs"])


def compare(program: str, row: Json) -> str:
    """Prints a plan, and returns how it compares."""
    runs = simulate(program, model_of(PLANS[row["plan"]], row["startup_ms"]))
    print(f"{row['plan']:3} {row['summary']}")
    result = "agrees"
    for name, value in row["real"].items():
        predicted = [figures_of(run)[name] for run in runs]
        if print_figure(name, value, predicted):
            continue
        known = KNOWN_GAPS.get((row["plan"], name))
        if known and None not in (value, *predicted) and min(abs(value - each) for each in predicted) <= known.size:
            print(f"      {known.reason}")
            result = "differs" if result == "differs" else "explained"
        else:
            result = "differs"
    if named := sorted({each["name"] for run in runs for each in run["differences"]}):
        print(f"      The model's runs report {', '.join(named)}.")
    return result


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("--measure", action="store_true")
    parser.add_argument("--only", type=int, nargs="+", choices=PLANS, metavar="PLAN",
                        help="only these plans, also if they are kept")
    options = parser.parse_args()
    numbers, complete = options.only or list(PLANS), True
    if options.measure:
        for number in options.only or sorted(set(numbers) - {row["plan"] for row in read_rows(FIGURES)}):
            if row := measure(options.program, number):
                write_rows(FIGURES, {each["plan"]: each for each in [*read_rows(FIGURES), row]})
            complete &= row is not None
    print("Chosen plans on Celery, Pulsar, Storm and Spark in virtual time")
    results = [compare(options.program, row) for row in read_rows(FIGURES) if row["plan"] in numbers]
    print(f"  {results.count('agrees')} of {len(results)} measured plans agree, and {results.count('explained')} "
          f"differ for a known reason; {len(numbers) - len(results)} are not measured.")
    return 1 if not complete else GOAL_MISSED if "differs" in results or len(results) < len(numbers) else 0


if __name__ == "__main__":
    sys.exit(main())
