#!/usr/bin/env python3
"""Flink's heartbeats, RPC timeouts and TCP backoff. Usage: flink_connections_test.py BINARY CATALOGUE.

The expected times are those of the real runs in tests/fidelity/plans/measured/flink-production.jsonl.
"""

from model_runs import PASSED, ModelCase, ModelRun, main

JOB = """system: flink
cluster: {workers: {count: 2, slots: 1}}
job:
  sources: {in: {partitions: 2}}
  operators: {sums: {from: in, window: 5s, parallelism: 2}}
  sinks: {out: {from: sums}}
engine: {checkpoint: {interval: 10s}}
workload: {rate: 2/s, duration: 100s, linger: 1s, keys: {count: 4}}
"""
FAULT_AT = 30


def seconds_until(run: ModelRun, words: str) -> list[float]:
    """From the fault until each later event whose line has these words."""
    times = [float(line.split()[0]) - FAULT_AT for line in run.result["timeline"] if words in line]
    return [time for time in times if time >= 0]


class Connections(ModelCase):
    def simulate(self, fault: str, *settings: str, seed: int = 1) -> ModelRun:
        text = f"{JOB}faults: [{{at: {FAULT_AT}s, phase: fixed, {fault}}}]\n"
        return self.expect(PASSED, text, f"--seed={seed}", *settings)

    def test_an_unanswered_trigger_aborts_its_checkpoint_and_fails_nothing(self):
        run = self.simulate("partition: worker-1, for: 24s", "engine.restart.strategy=none")
        self.assertTrue(seconds_until(run, "trigger-timed-out"))
        self.assertEqual(run.result["counts"]["restarts"], 0)

    def test_backoff_lets_a_partition_outlast_the_heartbeat_timeout_where_a_pause_does_not(self):
        self.assertEqual(self.simulate("partition: worker-1, for: 37s").result["counts"]["restarts"], 1)
        self.assertEqual(self.simulate("pause: worker-1, for: 37s").result["counts"]["restarts"], 0)

    def test_a_worker_returns_with_the_next_retransmission(self):
        (registered,) = seconds_until(self.simulate("partition: worker-1, for: 62s"), "worker.registered")
        self.assertTrue(102 < registered < 113, registered)

    def test_a_source_fails_if_its_call_takes_longer_than_the_rpc_timeout(self):
        self.assertFalse(seconds_until(self.simulate("delay: {link: coordinator-1, add: 4s}, for: 40s"), "job.failing"))
        self.assertTrue(seconds_until(self.simulate("delay: {link: coordinator-1, add: 6s}, for: 40s"),
                                      "rpc-timeout"))

    def test_the_seed_chooses_the_moment_of_the_heartbeats(self):
        detections = [seconds_until(self.simulate("pause: worker-1, for: 55s", seed=seed), "job.failing")[0]
                      for seed in range(1, 7)]
        self.assertTrue(40 <= min(detections) < max(detections) - 3 < 47.2, detections)

    def test_a_scenario_may_still_accept_the_heartbeat_phase(self):
        self.simulate("pause: worker-1, for: 1s", "expect.accept=[flink-heartbeat-phase]")

    def test_only_a_fixed_id_lets_a_new_worker_replace_the_old_one_at_once(self):
        replace = "replace: worker-1, restart_after: 1s"
        self.assertGreater(seconds_until(self.simulate(replace), "job.failing")[0], 11)
        for fixed in ("ruled_out=[flink-worker-replacement]", "expect.accept=[flink-worker-replacement]"):
            self.assertLess(seconds_until(self.simulate(replace, fixed), "job.failing")[0], 8)

    def test_a_worker_leaves_at_sigterm_and_the_recovery_counts_from_then(self):
        run = self.simulate("stop: {nodes: worker-1, grace: 30s}, restart_after: 31s")
        self.assertLess(seconds_until(run, "job.failing")[0], 0.1)
        self.assertEqual(run.result["counts"]["restarts"], 1)
        (episode,) = run.result["episodes"]
        self.assertEqual(episode["faults"], ["F1"])
        self.assertGreater(episode["total_ns"], 37 * 10**9)


if __name__ == "__main__":
    main()
