"""Outages that a recovery must not omit, and the cross-check that finds an omitted one."""

import sys

sys.dont_write_bytecode = True
from model_runs import FAILED, INCONCLUSIVE, PASSED, ModelCase, ModelRun, main  # noqa: E402

SECOND = 10**9
JOB = """cluster: {workers: {count: 1}, brokers: 1}
job:
  sources: {events: {partitions: 1}}
  sinks: {out: {from: events}}
workload: {rate: 5/s, duration: 2min}
expect: {recovery_time: {max: 10s}}
"""
STREAMS = JOB + "system: kafka-streams\nstreams: {static_membership: true, session_timeout: 90s, commit_interval: 1s}\n"
TASKS = """system: celery
cluster: {workers: {count: 3, concurrency: 16}}
workload: {rate: 2/s, duration: 5min}
celery:
  acks_late: true
  reject_on_worker_lost: true
  confirm_publish: true
  task: {duration: "lognormal(p50: 1s, p99: 60s)", idempotency_key: true, retry_delay: 10s, max_retries: 20}
expect: {recovery_time: {max: 10s}}
"""


def longest(run: ModelRun) -> tuple[float, float]:
    """The start and the length of the longest recovery, in seconds."""
    episode = max(run.result["episodes"], key=lambda each: each["total_ns"])
    return episode["began_ns"] / SECOND, episode["total_ns"] / SECOND


class Shutdowns(ModelCase):
    DEPLOY = "faults: [{at: 30s, rolling_deploy: {nodes: workers, grace: 40s, downtime: 5s}}]\n"

    def test_a_recovery_starts_at_the_signal(self) -> None:
        for settings in (), ("streams.processing_guarantee=exactly_once_v2", "streams.commit_interval=8s"):
            with self.subTest(settings):
                run = self.expect(FAILED, STREAMS + self.DEPLOY, "--seed=1", *settings)
                began, length = longest(run)
                self.assertEqual((began, run.result["ledger"][0]["first_effect_ns"]), (30, 30 * SECOND))
                self.assertAlmostEqual(length, 45, delta=1)

    def test_a_process_that_works_until_its_exit_is_down_only_from_then(self) -> None:
        began, length = longest(self.expect(PASSED, JOB + self.DEPLOY, "--seed=1"))
        self.assertEqual(began, 70)
        self.assertGreaterEqual(length, 5)


class UnequalTasks(ModelCase):
    def test_an_outage_that_is_shorter_than_the_longest_task_counts(self) -> None:
        outages = (
            "kill: workers, restart_after: 30s",
            "stop: {nodes: workers, grace: 25s}, restart_after: 30s",
            "pause: workers, for: 30s",
            "kill: brokers, restart_after: 30s",
            "kill: service-1, restart_after: 30s",
        )
        for outage in outages:
            with self.subTest(outage):
                run = ModelRun(TASKS + f"faults: [{{at: 1min, {outage}}}]\n", "--seed=4")
                self.assertIn("recovery-time", run.violated(), run.printed)
                first = run.result["episodes"][0]
                self.assertEqual(first["began_ns"], 60 * SECOND)
                self.assertGreaterEqual(first["total_ns"], 29.5 * SECOND)
                self.assertFalse(first["understated"])

    def test_a_fault_that_delays_no_task_meets_the_limit(self) -> None:
        for seed in range(1, 4):
            self.expect(PASSED, TASKS + "faults: [{at: 1min, pause: workers, for: 100ms}]\n", f"--seed={seed}")


class CrossCheck(ModelCase):
    """The crash ends the process during its shutdown, so the ledger counts no effect of the shutdown. The rule then
    measures only the last 2 s of an outage of 40 s."""

    OUTAGE = STREAMS.replace("expect: {recovery_time: {max: 10s}}\n", "") + """faults:
  - {id: shutdown, at: 30s, stop: {nodes: workers, grace: 39s}, restart_after: 40s, must_touch: false}
  - {at: 68s, kill: workers, restart_after: 2s}
"""

    def test_the_time_that_results_were_held_back_breaks_a_shorter_limit(self) -> None:
        run = self.expect(FAILED, self.OUTAGE, "--seed=1", "expect.recovery_time.max=10s")
        first = run.result["episodes"][0]
        self.assertEqual((first["understated"], first["faults"][0]), (True, "shutdown"))
        self.assertGreater(first["total_ns"], 30 * SECOND)

    def test_no_longer_limit_passes(self) -> None:
        for limit, seeds in ("max", "--seed=1"), ("calm", "--seed=1"), ("p50", "--seeds=6"):
            with self.subTest(limit):
                run = self.expect(INCONCLUSIVE, self.OUTAGE, seeds, f"expect.recovery_time.{limit}=5min")
                self.assertIn("fault shutdown held results back", run.printed)

    def test_a_scenario_without_such_a_limit_passes(self) -> None:
        self.expect(PASSED, self.OUTAGE, "--seed=1")


if __name__ == "__main__":
    main()
