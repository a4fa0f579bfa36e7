#!/usr/bin/env python3
"""The assumed values are fitted to an observed restart. Usage: observed_restart_test.py BINARY CATALOGUE [TEST...]."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from own_cache import use_own_cache

BINARY = str(Path(sys.argv[1]).resolve())
PASSED, FAILED, INVALID = 0, 1, 2
SECOND = 10**9
JOB = """version: 2
name: orders
system: flink
cluster: {workers: {count: 2, slots: 1}}
job:
  sources: {events: {partitions: 2}}
  operators: {sums: {from: events, running_aggregate: {}}}
  sinks: {out: {from: sums}}
  state: 4GB
engine: {checkpoint: {interval: 20s, incremental: true}}
workload: {rate: 2/s, duration: 8min}
faults: [{at: 10s, phase: any, kill: worker-1, restart_after: 30s}]
"""
STATED_LOAD = JOB.replace("  state: 4GB\n", "  state: 4GB\n  busy: 30%\n")
ON_KUBERNETES = STATED_LOAD.replace("engine: {", "engine: {kubernetes: {mode: native}, slots: {provider: on_demand}, ")
FOUR_MINUTES = "observed_restart: {failure: crash, recovery: 4min}\n"

setUpModule = use_own_cache


class ObservedRestart(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def wavetank(self, status, *words):
        done = subprocess.run([BINARY, *words], cwd=self.folder, capture_output=True, text=True, check=False)
        self.printed = " ".join((done.stdout + done.stderr).split())
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)

    def simulate(self, text, *options, status=PASSED, results="r.json"):
        (self.folder / "s.yaml").write_text(text)
        self.wavetank(status, "run", "s.yaml", "--seed=1", "-j1", "--no-margins", "--no-remedies", f"--json={results}",
                      *options)
        if status == INVALID:
            return None
        self.results = json.loads((self.folder / results).read_text())
        self.moved = {value["key"]: value["fitted"] for value in self.results["scenarios"][0]["restart_fit"]["moved"]}
        return max(self.results["runs"][0]["episodes"], key=lambda episode: episode["total_ns"])

    def assert_about(self, nanoseconds, seconds):
        self.assertAlmostEqual(nanoseconds / SECOND / seconds, 1, delta=0.1)

    def test_the_observed_failure_takes_the_observed_time_and_stated_values_stay(self):
        self.assert_about(self.simulate(STATED_LOAD + FOUR_MINUTES)["total_ns"], 240)
        self.assertEqual(set(self.moved), {"engine.startup.process", "cluster.object_store.per_client"})
        self.assertIn(f"cluster.object_store.per_client 150MB/s → {self.moved['cluster.object_store.per_client']}",
                      self.printed)
        usual = self.simulate(STATED_LOAD + FOUR_MINUTES, "--usual-failures", "--only=crash")
        self.assert_about(usual["total_ns"], 240)
        self.assertIn("Fitted to the observed recovery of 4 min", self.printed)

    def test_known_phases_decide_which_value_moves(self):
        observed = "observed_restart: {failure: crash, recovery: 5min, wait_for_worker: 30s, restore: 70s}\n"
        episode = self.simulate(JOB + observed)
        self.assert_about(episode["total_ns"], 300)
        self.assert_about(episode["phases"]["restore_ns"], 70)
        self.assertGreater(float(self.moved["job.busy"].rstrip("%")), 50)

    def test_on_kubernetes_the_scenarios_own_fault_is_as_slow_as_the_observed_one(self):
        episode = self.simulate(ON_KUBERNETES + FOUR_MINUTES + "expect: {recovery_time: 200s}\n", status=FAILED)
        self.assert_about(episode["total_ns"], 240)

    def test_a_deploy_is_fitted_although_it_waits_for_two_pods_in_turn(self):
        job = ON_KUBERNETES.replace(", restart_after: 30s", "").replace("kill:", "oom_kill:")
        observed = "observed_restart: {failure: deploy, recovery: 8min}\n"
        self.assert_about(self.simulate(job + observed, "--usual-failures", "--only=deploy")["total_ns"], 480)
        self.assertIn("engine.kubernetes.pod_start", self.moved)

    def test_a_fit_that_needs_implausible_values_is_refused(self):
        observed = "observed_restart: {failure: crash, recovery: 6min, downtime: 60s}\n"
        self.simulate(STATED_LOAD + observed, status=INVALID)
        self.assertRegex(self.printed, r"s.yaml:14:1: .*no plausible values .* `recovery` of 6 min.* stated job.busy")

    def test_an_incomplete_or_contradictory_observation_is_an_error(self):
        for observed, message in (("{recovery: 4min}", "needs a `failure`"),
                                  ("{failure: crash, recovery: 4min, restore: 5min}", "its parts add up to 5 min")):
            self.simulate(f"{JOB}observed_restart: {observed}\n", status=INVALID)
            self.assertIn(message, self.printed)

    def test_an_override_and_a_gated_edit_are_not_fitted_away(self):
        self.simulate(STATED_LOAD + FOUR_MINUTES, results="before.json")
        fitted = self.moved
        self.assertLess(self.simulate(STATED_LOAD + FOUR_MINUTES, "--set=cluster.workers.count=3")["total_ns"],
                        180 * SECOND)
        self.assertEqual(self.moved, fitted)
        larger = STATED_LOAD.replace("4GB", "10GB") + FOUR_MINUTES + "expect: {recovery_time: 5min}\n"
        self.assertGreater(self.simulate(larger, "--baseline=before.json", status=FAILED)["total_ns"], 300 * SECOND)
        self.assertEqual(self.moved, fitted)

    def test_a_fitted_scenario_keeps_the_keys_of_its_linked_files(self):
        (self.folder / "config.yaml").write_text("execution.checkpointing.dir: s3://bucket/checkpoints\n"
                                                 "state.backend.type: rocksdb\nheartbeat.timeout: 40000\n")
        self.simulate(STATED_LOAD + FOUR_MINUTES + "settings_from: [config.yaml]\n")
        self.assertIn("heartbeat.timeout", [key["name"] for key in self.results["scenarios"][0]["linked_keys"]])

    def test_a_reproducer_repeats_its_run_without_another_fit(self):
        self.simulate(STATED_LOAD + FOUR_MINUTES + "expect: {recovery_time: 3min}\n", status=FAILED)
        run = self.results["runs"][0]
        self.wavetank(FAILED, "run", run["reproducer"], "--no-remedies", "--json=again.json")
        again = json.loads((self.folder / "again.json").read_text())
        self.assertEqual(again["runs"][0]["digest"], run["digest"])
        self.assertIsNone(again["scenarios"][0]["restart_fit"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
