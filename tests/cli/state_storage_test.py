#!/usr/bin/env python3
"""Object stores, local recovery and Spark's warm state. Usage: state_storage_test.py BINARY CATALOGUE."""

import sys

sys.dont_write_bytecode = True
from model_runs import INVALID, PASSED, ModelCase, ModelRun, main  # noqa: E402

# Each of the four tasks has about 100 MB, which take 10 s to download.
JOB = """cluster: {workers: {count: 4}, object_store: {per_client: 10MB/s}}
start: warm
job:
  state: 400MB
  sources: {events: {partitions: 1}}
  operators: {firsts: {from: events, parallelism: 4, deduplicate: {within: 10min}}}
  sinks: {out: {from: firsts}}
workload: {rate: 10/s, keys: {count: 1M}, duration: 40s}
expect: {converge_within: 20min}
"""
BARRIER = JOB + "engine: {checkpoint: {interval: 15s, timeout: 10min}, channel: {reconnect: false}}\n"
SPARK = JOB + "system: spark\nspark: {trigger: 2s}\n"
# Restarts the job, and leaves all workers running.
RESET = "{at: 5s, reset_connections: workers}"
KILL = "{at: 5s, kill: worker-2, restart_after: 500ms}"
LOCAL, INCREMENTAL = "engine.local_recovery=true", "engine.checkpoint.incremental=true"


class StorageCase(ModelCase):
    def restore(self, faults: str, *settings: str) -> float:
        """The seconds of the last restore."""
        run = self.expect(PASSED, BARRIER, f"faults=[{faults}]", *settings)
        return run.result["episodes"][-1]["phases"]["restore_ns"] / 1e9


def gap(run: ModelRun) -> float:
    return run.result["consumer"]["longest_gap"]["length_ns"] / 1e9


class ObjectStore(StorageCase):
    def test_each_worker_gets_its_bandwidth_whatever_the_disks(self):
        self.assertAlmostEqual(self.restore(RESET, "cluster.disk.bandwidth=1MB/s"), 10.5, delta=1)

    def test_the_tasks_of_a_worker_share_it(self):
        self.assertAlmostEqual(self.restore(RESET, "cluster.workers.count=2"), 21, delta=2)

    def test_the_link_limits_it(self):
        self.assertAlmostEqual(self.restore(RESET, "cluster.network.bandwidth=5MB/s"), 21, delta=2)

    def test_a_spark_delta_does_not_wait_for_a_snapshot(self):
        run = self.expect(PASSED, SPARK, "workload.duration=80s", "spark.storage_timeout=2s")
        self.assertGreaterEqual(run.counter("state snapshots"), 4)
        self.assertLess(gap(run), 3)

    def test_spark_loads_its_warm_state_at_that_bandwidth(self):
        self.assertAlmostEqual(gap(self.expect(PASSED, SPARK, f"faults=[{KILL}]")), 13, delta=2.5)

    def test_transfers_survive_a_restart_of_the_store(self):
        for text in (BARRIER, SPARK):
            self.expect(PASSED, text, f"faults=[{KILL}, {{at: 10s, power_off: store-1, restart_after: 2s}}]")

    def test_contradictions_are_refused(self):
        for setting, words in (
            ("cluster.object_store.per_client=unlimited", "limited bandwidth"),
            ("cluster.store_disk.read=1MB/s", "no disk bandwidth"),
            ("cluster.stores=3", "stores must be 1"),
        ):
            self.assertIn(words, self.expect(INVALID, BARRIER, setting).printed)


class LocalRecovery(StorageCase):
    def test_a_full_snapshot_is_read_from_the_workers_disk(self):
        self.assertAlmostEqual(self.restore(RESET, LOCAL, "cluster.disk.bandwidth=50MB/s"), 2.2, delta=0.4)

    def test_an_incremental_snapshot_is_not_read(self):
        self.assertLess(self.restore(RESET, LOCAL, INCREMENTAL, "cluster.disk.bandwidth=1MB/s"), 0.5)

    def test_a_new_process_downloads_its_state(self):
        self.assertGreater(self.restore(KILL, LOCAL), 9)

    def test_a_task_that_moved_has_a_copy_after_its_next_checkpoint(self):
        faults = f"{KILL}, {RESET.replace('5s', '60s')}"
        self.assertLess(self.restore(faults, LOCAL, INCREMENTAL, "workload.duration=70s"), 0.5)

    def test_a_damaged_copy_falls_back_to_the_store(self):
        self.assertGreater(self.restore(RESET + ", {at: 5s, corrupt_disk: worker-1}", LOCAL), 9)

    def test_a_full_disk_fails_no_checkpoint(self):
        self.assertGreater(self.restore(RESET, LOCAL, "cluster.disk.capacity=50MB"), 9)

    def test_old_copies_are_removed(self):
        late = RESET.replace("5s", "70s")
        self.assertLess(self.restore(late, LOCAL, "cluster.disk.capacity=250MB", "workload.duration=80s"), 1)


class WarmSpark(ModelCase):
    def test_the_rate_limit_applies_to_the_run_and_not_to_the_history(self):
        run = self.expect(PASSED, SPARK, "spark.max_offsets_per_trigger=40", f"faults=[{KILL}]")
        self.assertEqual(run.counter("rows in the largest batch"), 40)


if __name__ == "__main__":
    main()
