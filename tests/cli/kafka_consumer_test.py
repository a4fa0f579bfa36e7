#!/usr/bin/env python3
"""Each failure of a plain Kafka consumer names a setting, and that setting prevents it.

Usage: kafka_consumer_test.py BINARY CATALOGUE [TEST…]
"""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = str(Path(sys.argv[1]).resolve())
CATALOGUE = Path(sys.argv[2]).resolve() / "kafka-consumer"
PASSED, FAILED, USAGE_ERROR, INCONCLUSIVE = 0, 1, 2, 6
NOTHING_VIOLATED = "expect.violated=[]"
TABLE = "job.sinks.out.mode=upsert"
RESTART = "faults=[{at: 13s, kill: worker-1, restart_after: 2s}]"
PLAIN = """\
version: 2
assume: idle
name: plain
system: kafka-consumer
cluster: {workers: {count: 2}}
job:
  sources: {orders: {partitions: 4}}
  operators: {handle: {from: orders, map: {}}}
  sinks: {out: {from: handle}}
workload: {rate: 10/s, duration: 30s}
"""


class Case(unittest.TestCase):
    def simulate(self, code, scenario, *settings):
        """Runs a catalogue scenario, or PLAIN if `scenario` is None. Sets `result` and `output`."""
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            (folder / "plain.yaml").write_text(PLAIN)
            path = next(CATALOGUE.glob(f"*/consumer-{scenario}.yaml")) if scenario else "plain.yaml"
            overrides = [word for setting in settings for word in ("--set", setting)]
            ran = subprocess.run([BINARY, "run", path, "--seed", "1", "--failures", "", "--json", "r.json",
                                  "--verbose", "--no-margins", "--no-remedies", *overrides],
                                 cwd=folder, capture_output=True, text=True, check=False)
            self.output = " ".join((ran.stdout + ran.stderr).split())
            self.assertEqual(ran.returncode, code, ran.stdout + ran.stderr)
            if code != USAGE_ERROR:
                self.result = json.loads((folder / "r.json").read_text())["runs"][0]
                self.accounting = self.result["accounting"]

    def assert_cause(self, invariant, setting, client_property):
        finding = next(each for each in self.result["findings"] if each["invariant"] == invariant)
        self.assertEqual((finding["verdict"], finding["setting"]), ("violated", setting), self.output)
        self.assertIn(client_property, finding["advice"])
        return finding


class Offsets(Case):
    def test_a_transaction_prevents_duplicates(self):
        settings = ("expect={guarantee: exactly_once}", "consumer.session_timeout=6s", "workload.duration=25s")
        self.simulate(FAILED, "auto-commit-duplicates", *settings)
        finding = self.assert_cause("exactly-once", "consumer.commit", "transactional.id")
        self.assertEqual(finding["doubled"], self.accounting["started_twice"])
        self.simulate(PASSED, "auto-commit-duplicates", *settings, "consumer.commit=transaction")

    def test_a_commit_after_processing_prevents_loss(self):
        self.simulate(FAILED, "commit-before-processing", "expect={guarantee: at_least_once}")
        finding = self.assert_cause("at-least-once", "consumer.commit", "enable.auto.commit")
        self.assertEqual(finding["lost"], self.accounting["lost"])
        self.simulate(PASSED, "commit-before-processing", "expect={lost: 0}", "consumer.commit=after_processing")

    def test_processing_in_the_poll_loop_prevents_loss(self):
        self.simulate(FAILED, "handoff-loses-records", NOTHING_VIOLATED)
        self.assert_cause("at-least-once", "consumer.handoff_queue", "enable.auto.commit")
        self.simulate(PASSED, "handoff-loses-records", NOTHING_VIOLATED, "consumer.handoff_queue=0")

    def test_awaiting_sends_prevents_loss(self):
        settings = ("consumer={commit: after_processing, linger: 2s, session_timeout: 6s}",
                    "faults=[{at: 12s, kill: worker-1}]")
        self.simulate(FAILED, None, *settings, "consumer.await_sends=false")
        self.assert_cause("at-least-once", "consumer.await_sends", "flush()")
        self.simulate(PASSED, None, *settings)

    def test_a_new_group_skips_to_the_end(self):
        self.simulate(FAILED, None, "consumer.new_group=true")
        self.assert_cause("at-least-once", "job.sources.orders.offset_reset", "auto.offset.reset")
        self.simulate(PASSED, None, "consumer.new_group=true", "job.sources.orders.offset_reset=earliest")

    def test_added_partitions_are_skipped_until_they_are_discovered(self):
        settings = ("faults=[{at: 11s, add_partitions: {source: orders, count: 2}}]", "kafka.metadata_max_age=20s")
        for protocol in ("classic", "consumer"):
            self.simulate(FAILED, None, *settings, f"consumer.group_protocol={protocol}")
            self.assert_cause("at-least-once", "job.sources.orders.offset_reset", "auto.offset.reset")
        self.simulate(PASSED, None, *settings, "job.sources.orders.offset_reset=earliest")


class Tables(Case):
    def test_a_key_in_two_partitions_can_end_with_a_stale_row(self):
        lagging = (TABLE, "job.sinks.out.primary_key=key", "job.operators.handle.map.cost=400ms",
                   "job.sources.orders={partitions: 2, offset_reset: earliest, discovery_interval: 5s}",
                   "cluster.workers.count=3", "workload={rate: 8/s, keys: {count: 10}, duration: 25s}",
                   "consumer.max_poll_records=2")
        self.simulate(PASSED, None, *lagging)
        for spread in ("faults=[{at: 20s, add_partitions: {source: orders, count: 1}}]",
                       "job.sources.orders.partition_by=round_robin"):
            self.simulate(FAILED, None, *lagging, spread)
            self.assert_cause("upsert", "job.sinks.out.primary_key", "several partitions")

    def test_a_slow_database_delays_each_record_only_in_polls_of_one(self):
        slow = (TABLE, "workload={rate: 60/s, duration: 15s}", "expect.latency.max=2s",
                "faults=[{at: 8s, slow_disk: {nodes: database-1, add: 50ms}, for: 6s}]")
        self.simulate(PASSED, None, *slow)
        self.simulate(FAILED, None, *slow, "consumer.max_poll_records=1")
        self.assertIn("✗ latency", self.output)


class Advice(Case):
    def test_a_handoff_queue_must_go_with_the_early_commit(self):
        settings = ("consumer={handoff_queue: 1000, commit: before_processing, session_timeout: 6s}", "expect.lost=0",
                    "job.operators.handle.map.cost=300ms", "faults=[{at: 15s, kill: worker-1}]")
        self.simulate(FAILED, None, *settings)
        self.assert_cause("accounting", "consumer.commit", "consumer.handoff_queue to 0")
        self.simulate(PASSED, None, *settings, "consumer.commit=after_processing", "consumer.handoff_queue=0")

    def test_a_later_commit_needs_dead_letters_for_poison_records(self):
        self.simulate(FAILED, "close-commits-failed-poll", NOTHING_VIOLATED)
        self.assert_cause("at-least-once", "consumer.commit", "on_error to dead_letter")

    def test_an_eviction_in_an_outage_is_not_blamed_on_the_size_of_polls(self):
        settings = ("consumer={max_poll_interval: 20s, max_poll_records: 5, commit: after_processing}",
                    "job.operators.handle.map.cost=400ms", "expect.guarantee=exactly_once", "workload.rate=4/s",
                    "faults=[{at: 10s, kill: broker-1, restart_after: 30s}]")
        self.simulate(FAILED, None, *settings)
        self.assert_cause("exactly-once", "consumer.max_poll_interval", "outage")
        self.simulate(PASSED, None, *settings, "consumer.max_poll_interval=60s", "expect.guarantee=at_least_once",
                      "expect.started_twice=0")

    def test_a_poll_of_one_record_cannot_be_smaller(self):
        self.simulate(FAILED, None, "consumer={max_poll_records: 1, max_poll_interval: 10s}",
                      "job.operators.handle.map.cost=12s", "workload={rate: 1/s, duration: 3s}",
                      "expect.converge_within=30s")
        self.assert_cause("undisturbed", "consumer.max_poll_interval", "a single record")

    def test_a_short_grace_repeats_records(self):
        busy = ("job.operators.handle.map.cost=300ms", "expect.started_twice=0", "consumer.session_timeout=6s")
        self.simulate(FAILED, None, *busy, "faults=[{at: 12s, stop: worker-1}]")
        self.assert_cause("accounting", "faults", "`grace`")
        self.simulate(PASSED, None, *busy, "faults=[{at: 12s, stop: {nodes: worker-1, grace: 30s}}]")
        self.simulate(FAILED, None, *busy, "faults=[{at: 12s, kill: worker-1}]")
        self.assertNotIn("`grace`", self.output)

    def test_a_crashed_static_member_is_refused_in_the_consumer_protocol(self):
        settings = ("consumer={group_protocol: consumer, static_membership: true}", "expect.recovery_time.max=15s",
                    "workload={rate: 3/s, duration: 70s}", RESTART)
        self.simulate(FAILED, None, *settings)
        self.assert_cause("recovery-time", "consumer.group_protocol", "until its session expires")
        self.simulate(PASSED, None, *settings, "consumer.group_protocol=classic")

    def test_a_short_report_explains_duplicates_and_a_stall(self):
        self.simulate(PASSED, None, TABLE, RESTART)
        self.assertIn("since the last commit", self.output)
        self.assertIn("consumer.static_membership", self.output)
        self.simulate(PASSED, None, TABLE, RESTART, "consumer.static_membership=true")
        self.assertNotIn("for the stall", self.output)


class PoisonRecords(Case):
    def test_dead_letters_end_the_restart_loop(self):
        self.simulate(FAILED, "poison-record", NOTHING_VIOLATED)
        setting = "job.operators.handle.function.on_error"
        self.assert_cause("convergence", setting, "dead letter")
        self.simulate(PASSED, "poison-record", NOTHING_VIOLATED, f"{setting}=dead_letter")
        self.assertGreater(self.accounting["dead_letters"], 0)

    def test_a_skipped_poison_record_is_lost(self):
        self.simulate(FAILED, "close-commits-failed-poll", NOTHING_VIOLATED, "consumer.max_poll_records=1")
        self.assert_cause("at-least-once", "consumer.commit", "enable.auto.commit")
        self.assertEqual(self.accounting["filtered"], 0)

    def test_a_record_can_be_both_a_result_and_a_dead_letter(self):
        function = "{from: orders, function: {exceptions: 30%, on_error: dead_letter, retries: 0}}"
        self.simulate(PASSED, None, f"job.operators={{handle: {function}}}", "consumer.session_timeout=6s",
                      "faults=[{at: 14s, kill: worker-1}]")
        self.assertGreater(self.accounting["started_twice"], 0)


class Groups(Case):
    def test_smaller_polls_prevent_a_rebalance_storm(self):
        for protocol in ("classic", "consumer"):
            self.simulate(FAILED, "rebalance-storm", "expect={converge_within: 10s}",
                          f"consumer.group_protocol={protocol}")
            self.assert_cause("undisturbed", "consumer.max_poll_records", "max.poll.records")
        self.simulate(PASSED, "rebalance-storm", NOTHING_VIOLATED, "consumer.max_poll_records=50")

    def test_only_an_eager_rebalance_stops_the_healthy_members(self):
        self.simulate(FAILED, "incremental-rebalance", "consumer.group_protocol=classic")
        self.assertIn("output-gap", self.output)
        self.simulate(PASSED, "incremental-rebalance", "consumer={partition_assignment_strategy: cooperative_sticky}")

    def test_a_clean_shutdown_repeats_nothing(self):
        for group in ("partition_assignment_strategy: round_robin", "group_protocol: consumer",
                      "partition_assignment_strategy: cooperative_sticky, commit_on_revoke: true"):
            self.simulate(PASSED, None, f"consumer={{{group}}}", "expect={at_least_once: true, started_twice: 0}",
                          "faults=[{at: 13s, stop: worker-1, restart_after: 5s}]")


class Limits(Case):
    def test_a_stateful_job_is_refused(self):
        self.simulate(USAGE_ERROR, None, "job.operators={handle: {from: orders, window: {tumbling: 1s}}}")
        self.assertIn("use system: kafka-streams", self.output)

    def test_a_transaction_refuses_a_handoff_queue(self):
        self.simulate(USAGE_ERROR, None, "consumer={commit: transaction, handoff_queue: 10}")
        self.assertIn("another thread", self.output)

    def test_a_record_that_outweighs_a_poll_is_a_difference(self):
        self.simulate(INCONCLUSIVE, None, "engine.weight.record=5", "consumer.max_poll_records=1")
        self.assertEqual([each["name"] for each in self.result["differences"]], ["consumer-poll-weight"])

    def test_weaker_acks_are_a_difference_when_a_broker_is_fenced(self):
        self.simulate(INCONCLUSIVE, None, "cluster.brokers={count: 3, replicas: 3}", "kafka.acks=1",
                      "expect.guarantee=none", "workload.duration=15s",
                      "faults=[{at: 8s, stop: broker-1, restart_after: 5s}]")
        self.assertIn("consumer-acks", [each["name"] for each in self.result["differences"]])

    def test_a_failed_send_that_nobody_awaits_is_lost(self):
        settings = ("consumer.commit=after_processing", "kafka={request_timeout: 3s, delivery_timeout: 5s}",
                    "faults=[{at: 10s, drop: {type: producer.produce, link: workers -> brokers}, for: 12s}]")
        self.simulate(FAILED, None, *settings, "consumer.await_sends=false")
        self.assert_cause("at-least-once", "consumer.await_sends", "delivery.timeout.ms")
        self.assertIn("consumer-failed-sends", [each["name"] for each in self.result["differences"]])
        self.simulate(PASSED, None, *settings)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
