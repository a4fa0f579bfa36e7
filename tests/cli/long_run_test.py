#!/usr/bin/env python3
"""Runs whose input is too long to be kept as it is. Usage: long_run_test.py BINARY CATALOGUE."""

import sys

sys.dont_write_bytecode = True
from model_runs import FAILED, PASSED, ModelCase, main  # noqa: E402

JOB = """job:
  sources: {events: {partitions: 1}}
  operators:
    positive: {from: events, filter: {at_least: 1}}
    sums: {from: positive, window: {tumbling: 5s, aggregate: sum}}
  sinks: {out: {from: sums}}
workload: {rate: 6k/s, keys: {count: 20}, duration: 40s}
"""


class LongRun(ModelCase):
    def test_a_restarted_broker_reads_back_its_packed_batches(self):
        self.expect(PASSED, JOB + "faults: [{at: 38s, power_off: broker-1, restart_after: 1s}]", "workload.linger=2ms")

    def test_a_loss_is_found_in_input_that_is_not_kept(self):
        text = """cluster: {brokers: {count: 3, replicas: 3, min_in_sync: 2, replication: kafka}}
kafka: {acks: 1}
faults: [{at: 20s, partition: [broker-1, "broker-2, broker-3, controller-1"], for: 14s}]
"""
        self.assertRegex(self.expect(FAILED, JOB + text).violated()["ingest"]["summary"], r"^[\d,]+ records lost;")


if __name__ == "__main__":
    main()
