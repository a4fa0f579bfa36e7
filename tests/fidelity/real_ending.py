"""Runs a scenario of endings/ on a real Flink and Kafka, and reports how the job ends.

The job copies one partition to another, exactly once. The only supported fault kills worker-1 when a checkpoint has
completed and before its transaction is committed.
"""
import re
import time

from endings import Ending
from flink_settings import flink_settings, number
from real_engine import Engine, until

# The real checkpoint directory is fast, so the job sleeps for as long as the scenario's slow store takes.
SNAPSHOT_MS = {"checkpoint-always-times-out": 2100}
FAULT_WITHIN_S = 300


class EndingRun:
    def __init__(self, engine, scenario):
        self.engine, self.scenario = engine, scenario
        self.manager = engine.processes["jobmanager"]
        self.fault = scenario.get("faults", [None])[0]
        self.rate = number(scenario["workload"]["rate"])
        self.records = round(self.rate * number(scenario["workload"]["duration"]))

    def start(self, transaction_timeout):
        engine = self.engine
        self.load = engine.java("load", "Load", {"brokers": engine.brokers, "partitions": 1, "keys": 1,
                                                 "rate": self.rate, "records": self.records})
        until(lambda: "topics are there" in self.load.log.read_text(), self.load)
        engine.java("job", "CopyJob", {
            "brokers": engine.brokers, "config": engine.folder,
            "transaction_timeout_ms": round(number(transaction_timeout) * 1000),
            "snapshot_ms": SNAPSHOT_MS.get(self.scenario["name"], 0),
            "freeze_after_checkpoint": self.fault["on"]["nth"] if self.fault else 0,
        }).wait()
        (job,) = engine.get("/jobs")["jobs"]
        self.job = job["id"]

    def checkpoints(self):
        return self.manager.log.read_text().count("Completed checkpoint")

    def failed(self):
        return self.engine.get(f"/jobs/{self.job}/status")["status"] == "FAILED"

    def inject(self):
        until(lambda: self.checkpoints() >= int(self.fault["on"]["nth"]), self.manager, seconds=FAULT_WITHIN_S)
        worker = self.engine.workers[self.fault["kill"]]
        worker.kill()
        time.sleep(number(self.fault["restart_after"]))
        worker.start()

    def converge(self):
        """Like the simulator: after the input and the faults, waits for further checkpoints, but not for ever."""
        self.load.wait(number(self.scenario["workload"]["duration"]) + FAULT_WITHIN_S)
        wanted = self.checkpoints() + 3  # the third shows that the second has been committed
        deadline = time.monotonic() + number(self.scenario["expect"]["converge_within"])
        while time.monotonic() < deadline and self.checkpoints() < wanted and not self.failed():
            time.sleep(1)

    def committed(self):
        reader = self.engine.java("count", "CountCommitted", {"brokers": self.engine.brokers})
        reader.wait()
        return int(re.search(r"^committed (\d+)$", reader.log.read_text(), re.MULTILINE).group(1))


def measure(scenario, classes, logs):
    settings = dict(scenario["engine"])
    transaction_timeout = settings.pop("transaction_timeout")
    settings.pop("request", None)  # lets the simulated store be slow without retries
    with Engine(classes, logs, 1, 1, flink_settings(settings)) as engine:
        run = EndingRun(engine, scenario)
        run.start(transaction_timeout)
        if run.fault:
            run.inject()
        run.converge()
        return Ending(run.failed(), run.checkpoints(), run.records, run.committed())
