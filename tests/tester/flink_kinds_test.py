#!/usr/bin/env python3
"""Each kind of Flink job, on a real cluster under one fault. Usage: flink_kinds_test.py PROGRAM [TEST…].

`./dev real --flink-kinds` installs what it needs, and runs it. Ordinary CI runs the first test.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

PROGRAM = os.path.abspath(sys.argv[1])
ROOT = Path(__file__).resolve().parents[2]
# Flink 1.17 takes the heartbeats only in milliseconds.
SHORT_TIMERS = "execution.checkpointing.interval=3s, heartbeat.interval=1000, heartbeat.timeout=5000"
KILL = ["--set", "inputs.orders.records=40", "--set", "inputs.orders.rate=4/s",
        "--set", "faults=[{on: {event: checkpoint.completed, since: 4s}, kill: worker-1, restart_after: 1s}]"]
JAR = ["plain-field.yaml", "--set", f"flink.properties=[{SHORT_TIMERS}, state.backend.type=hashmap]", *KILL]
SQL = ["sql/scenario.yaml", "--set", f"flink.properties=[{SHORT_TIMERS}]", *KILL]


class FlinkKinds(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(ROOT / "examples/flink", self.folder, dirs_exist_ok=True)

    def wavetank(self, code, *words):
        done = subprocess.run([PROGRAM, *words], cwd=self.folder, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def killed_run(self, code, version, *words):
        """The run with the fault, which must have hit a TaskManager of that version."""
        text = self.wavetank(code, "test", *words, "--set", f"flink.version={version}", "--json", "run.json")
        self.assertIn(f"Flink {version}.", text)
        run = json.loads((self.folder / "run.json").read_text())["runs"][-1]
        self.assertEqual(run["ledger"][0]["what"], "worker-1")
        return run

    def test_a_jar_that_forgets_its_counts_fails_under_a_kill(self):
        run = self.killed_run(1, "2", *JAR, "--failures", "")
        self.assertIn("exactly-once", {each["invariant"] for each in run["findings"] if each["verdict"] == "violated"})

    def test_the_fixed_jar_passes_and_its_test_becomes_a_model(self):
        self.killed_run(0, "2", *JAR, "--set", "flink.arguments=[--fixed]")
        self.wavetank(0, "import", "flink", "plain-field.measured.json", "-o", "model.yaml", "--measure-cost=10k",
                      "--set", "workload.rate=1k/s", "--set", "workload.keys.count=100k")
        self.assertIn("cost:", (self.folder / "model.yaml").read_text())

    def test_a_new_jobmanager_loads_the_stored_job(self):
        """The job's sink is chained to a source whose class is only in its jar."""
        self.wavetank(0, "test", "transaction-timeout.yaml", *KILL[:4],
                      "--set", f"flink.properties=[{SHORT_TIMERS}, state.backend.type=hashmap]", "--set",
                      "faults=[{on: {event: checkpoint.completed, since: 4s}, kill: coordinator-1, restart_after: 1s}]")

    def test_a_jar_on_the_oldest_flink(self):
        self.enterContext(mock.patch.dict(os.environ, JAVA_HOME=os.environ["JAVA_17_HOME"]))
        # The examples are written for Flink 2. This job needs only the earlier parameter of open().
        sources = self.folder / "src/main/java"
        for source in list(sources.iterdir()):
            if source.stem not in ("PlainField", "Json", "Topics"):
                source.unlink()
        job = sources / "PlainField.java"
        job.write_text(job.read_text().replace("api.common.functions.OpenContext", "configuration.Configuration")
                       .replace("OpenContext", "Configuration"))
        subprocess.run(["mvn", "--batch-mode", "--quiet", "clean", "package", "-Dflink.version=1.17.2",
                        "-Dconnector.version=3.1.0-1.17"], cwd=self.folder, check=True)
        self.killed_run(0, "1.17", "plain-field.yaml", *KILL, "--set", "flink.arguments=[--fixed]", "--set",
                        f"flink.properties=[{SHORT_TIMERS}, state.backend.type=hashmap, "
                        "'state.checkpoints.dir=s3://shop/checkpoints']")

    def test_a_sql_script(self):
        self.killed_run(0, "2", *SQL, "--set", "flink.table_properties=['totals:properties.shop.password=planted1']",
                        "--html", "run.html")
        for name in ("run.json", "run.html"):
            self.assertNotIn("planted1", (self.folder / name).read_text())

    def test_a_pyflink_job(self):
        self.killed_run(0, "2", "python/scenario.yaml", *KILL,
                        "--set", f"flink.python={ROOT}/build/real/pyflink/bin/python",
                        "--set", f"flink.properties=[{SHORT_TIMERS}, 'execution.checkpointing.dir=s3://shop/checkpoints']")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
