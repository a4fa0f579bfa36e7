"""`wavetank verify` on the topics of a real Kafka, after the worker of three real Flink jobs was killed.

usage: verify_test.py PROGRAM CLASSES

CLASSES is Maven's output for real/. The jobs copy one input: exactly once, at least once, and exactly once with a
transaction that expires between its checkpoint and its commit. Logs and reports go to build/fidelity/verify.
"""

import json
import re
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

from real_engine import Engine, free_ports, until

PROGRAM, CLASSES = sys.argv[1:3]
LOGS = Path("build/fidelity/verify")
RATE, RECORDS = 50, 5500
FROZEN_AFTER = 3
PASSWORD = "correct-horse-battery"
FLINK = {
    "execution.checkpointing.interval": "4s",
    "heartbeat.interval": "1s",
    "heartbeat.timeout": "20s",
    "restart-strategy.type": "fixed-delay",
    "restart-strategy.fixed-delay.attempts": 10,
    "restart-strategy.fixed-delay.delay": "32s",
}
JOBS = {
    "exact": {"transaction_timeout_ms": 600_000},
    "repeating": {"transaction_timeout_ms": 600_000, "guarantee": "AT_LEAST_ONCE"},
    "expiring": {"transaction_timeout_ms": 30_000, "freeze_after_checkpoint": FROZEN_AFTER},
}
LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required"


def broker_settings(folder, port):
    """Adds a listener with TLS and SASL, and makes timestamps the time of writing."""
    subprocess.run(
        [
            "openssl",
            "req",
            "-x509",
            "-newkey",
            "rsa:2048",
            "-nodes",
            "-days",
            "1",
            "-subj",
            "/CN=localhost",
            "-addext",
            "subjectAltName=DNS:localhost",
            "-keyout",
            folder / "key.pem",
            "-out",
            folder / "ca.pem",
        ],
        check=True,
        capture_output=True,
    )
    (folder / "store.pem").write_text((folder / "key.pem").read_text() + (folder / "ca.pem").read_text())
    return f"""
listeners={{listeners}},SASL_SSL://localhost:{port}
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL
sasl.enabled.mechanisms=PLAIN
listener.name.sasl_ssl.plain.sasl.jaas.config={LOGIN} user_reader="{PASSWORD}";
ssl.keystore.type=PEM
ssl.keystore.location={folder}/store.pem
log.message.timestamp.type=LogAppendTime
transaction.abort.timed.out.transaction.cleanup.interval.ms=1000
offsets.topic.num.partitions=1
transaction.state.log.num.partitions=1
"""


class RealPipeline(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        (cls.secure_port,) = free_ports(1)
        cls.engine = engine = cls.enterClassContext(
            Engine(CLASSES, LOGS, 1, len(JOBS), FLINK, broker_settings(cls.folder, cls.secure_port))
        )
        manager, worker = engine.processes["jobmanager"], engine.workers["worker-1"]
        load = engine.java(
            "load",
            "Load",
            {"brokers": engine.brokers, "partitions": 2, "rate": RATE, "records": RECORDS},
        )
        until(lambda: "topics are there" in load.log.read_text(), load)
        for client in [
            engine.java(
                name,
                "CopyJob",
                {
                    "brokers": engine.brokers,
                    "config": engine.folder,
                    "name": name,
                    "output": name,
                    "snapshot_ms": 0,
                    "freeze_after_checkpoint": 0,
                    **own,
                },
            )
            for name, own in JOBS.items()
        ]:
            client.wait()
        ids = {job["name"]: job["jid"] for job in engine.get("/jobs/overview")["jobs"]}

        def checkpoints(name):
            return [
                int(number)
                for number in re.findall(rf"Completed checkpoint (\d+) for job {ids[name]}", manager.log.read_text())
            ]

        until(lambda: FROZEN_AFTER in checkpoints("expiring"), manager, worker)
        # Halfway between two checkpoints, so that the at-least-once job has written records that it will read again.
        before = len(checkpoints("repeating"))
        until(lambda: len(checkpoints("repeating")) > before, manager, worker)
        time.sleep(2)
        cls.killed_at = round(time.time() * 1000)
        worker.kill()
        worker.start()
        load.wait()
        wanted = {name: len(checkpoints(name)) + 3 for name in JOBS}  # the third shows that the second is committed
        until(lambda: all(len(checkpoints(name)) >= wanted[name] for name in JOBS), manager, worker)

    def verify(self, job, *options, brokers=None, status):
        brokers = brokers or self.engine.brokers
        report = LOGS / self._testMethodName
        done = subprocess.run(
            [
                PROGRAM,
                "verify",
                "--input",
                f"kafka://{brokers}/input",
                "--output",
                f"kafka://{brokers}/{job}",
                "--id",
                "payload.id",
                "--json",
                f"{report}.json",
                "--html",
                f"{report}.html",
                *options,
            ],
            capture_output=True,
            text=True,
            check=False,
        )
        self.printed = done.stdout + done.stderr
        print("\n" + self.printed, flush=True)
        self.assertEqual(done.returncode, status)
        return json.loads(Path(f"{report}.json").read_text()) if status != 2 else None

    def counted_by_kafkas_consumer(self, topic):
        reader = self.engine.java(f"count-{topic}", "CountCommitted", {"brokers": self.engine.brokers, "topic": topic})
        reader.wait()
        return int(re.search(r"^committed (\d+)$", reader.log.read_text(), re.MULTILINE).group(1))

    def test_exactly_once_is_clean_and_recovers_after_the_restart_delay(self):
        results = self.verify("exact", "--group", "exact", "--fault-at", str(self.killed_at), status=0)
        counts = results["verification"]["outputs"][0]["counts"]
        self.assertEqual(
            (counts["matched"], counts["lost"], counts["duplicated"], counts["pending"]), (RECORDS, 0, 0, 0)
        )
        (recovery,) = results["runs"][0]["episodes"]
        self.assertGreater(recovery["total_ns"], 32e9)

    def test_at_least_once_duplicates_the_records_before_the_kill(self):
        (output,) = self.verify("repeating", status=1)["verification"]["outputs"]
        self.assertEqual(output["counts"]["lost"], 0)
        self.assertEqual(output["counts"]["duplicated"], self.counted_by_kafkas_consumer("repeating") - RECORDS)
        self.assertEqual(
            [(each["kind"], each["partition"]) for each in output["ranges"]], [("duplicated", 0), ("duplicated", 1)]
        )
        self.assertTrue(all(each["until_ns"] <= self.killed_at * 1_000_000 + 1e9 for each in output["ranges"]))
        self.verify("repeating", "--guarantee", "at-least-once", status=0)

    def test_an_expired_transaction_loses_its_records(self):
        (output,) = self.verify("expiring", "--group", "expiring", status=1)["verification"]["outputs"]
        self.assertEqual(output["counts"]["lost"], RECORDS - self.counted_by_kafkas_consumer("expiring"))
        self.assertEqual({each["kind"] for each in output["ranges"]}, {"lost"})

    def test_tls_and_sasl_come_from_a_java_properties_file_and_stay_secret(self):
        properties = self.folder / "client.properties"
        for password, status in (PASSWORD, 0), ("wrong-" + PASSWORD, 2):
            properties.write_text(
                f"security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nssl.truststore.type=PEM\n"
                f"ssl.truststore.location={self.folder}/ca.pem\n"
                f'sasl.jaas.config={LOGIN} \\\n  username="reader" password="{password}";\n'
            )
            results = self.verify(
                "exact", "--kafka-config", properties, brokers=f"localhost:{self.secure_port}", status=status
            )
            self.assertNotIn(PASSWORD, self.printed + json.dumps(results))
        self.assertIn("refused the credentials", self.printed)

    def test_a_missing_topic_is_reported_and_not_created(self):
        for _ in range(2):
            self.verify("misspelt", status=2)
            self.assertIn("the topic does not exist", self.printed)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)
