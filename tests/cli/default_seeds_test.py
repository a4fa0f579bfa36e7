#!/usr/bin/env python3
"""How many seeds `run` takes when nobody names any. Usage: default_seeds_test.py BINARY CATALOGUE."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = Path(sys.argv[1]).resolve()
JOB = """version: 2
system: barrier
assume: idle
name: job
job:
  sources: {events: {partitions: 2}}
  sinks: {out: {from: events}}
workload: {rate: 20/s, duration: 30s}
faults: [{at: 8s, phase: fixed, kill: owner-of(events/0), restart_after: 2s}]
"""
# Its first seed recovers in less than half the time of the next two.
UNEVEN = """version: 2
assume: idle
name: job
system: kafka-streams
scale: auto
cluster: {workers: {count: 3, cores: 4}, brokers: 1, network: {bandwidth: 10Gbit/s}}
job:
  sources: {events: {partitions: 6}}
  operators: {per_key: {from: events, running_aggregate: {}}}
  sinks: {results: {from: per_key, partitions: 6}}
  state: 100MB
  busy: 40%
workload: {record_size: 500B, keys: {count: 200k}, rate: 20/s, duration: 4min}
streams: {processing_guarantee: exactly_once_v2, threads: 2, startup: {process: 10s}}
faults: [{id: worker-dies, at: 10s, phase: any, replace: worker-1, restart_after: 30s}]
expect: {recovery_time: {max: 3min}}
"""
FAR = "--set=expect.recovery_time.max=10min"


class DefaultSeeds(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "job.yaml").write_text(JOB)

    def wavetank(self, code, *arguments, output="out.json"):
        done = subprocess.run([BINARY, *arguments, "--json", output], cwd=self.folder, capture_output=True, text=True,
                              check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        self.printed, self.results = done.stdout, json.loads((self.folder / output).read_text())
        return [int(run["seed"]) for run in self.results["runs"]]

    def seeds(self, *arguments, code=0, **options):
        return self.wavetank(code, "run", "job.yaml", "--no-margins", "--no-remedies", *arguments, **options)

    def limit_just_above_ten_seeds(self):
        self.seeds("--seeds", "10")
        return f"--set=expect.recovery_time.max={self.results['scenarios'][0]['recovery']['max_ns'] // 10**6 + 1}ms"

    def test_a_scenario_without_a_time_limit_runs_once(self):
        self.assertEqual(self.seeds(), [1])

    def test_every_kind_of_time_limit_is_judged_on_three_seeds(self):
        for key in ("recovery_time.max", "recovery_time.calm", "output_gap", "latency.p99"):
            with self.subTest(key):
                self.assertEqual(self.seeds(f"--set=expect.{key}=10min"), [1, 2, 3])

    def test_a_limit_within_reach_gets_ten_seeds_with_any_number_of_jobs(self):
        limit = self.limit_just_above_ten_seeds()
        for jobs in ("1", "3"):
            self.assertEqual(self.seeds(limit, "-j", jobs), list(range(1, 11)))

    def test_a_limit_that_only_the_first_seed_meets_fails(self):
        (self.folder / "job.yaml").write_text(UNEVEN)
        self.assertEqual(self.seeds("--seed", "1"), [1])
        self.assertEqual(self.seeds(code=1), [1, 2, 3])
        self.assertRegex(self.printed, r"✗ recovery (> )?\d min \d+ s \(limit 3 min\) in 2 of 3 runs")

    def test_named_seeds_are_not_extended(self):
        limit = self.limit_just_above_ten_seeds()
        self.assertEqual(self.seeds(limit, "--seeds", "2"), [1, 2])
        self.assertEqual(self.seeds(limit, "--set=seeds=4"), [1, 2, 3, 4])
        self.assertEqual(self.seeds(limit, "--set=seeds=4", "--seed", "7"), [7])

    def test_a_file_about_one_run_keeps_to_one_seed(self):
        self.assertEqual(self.seeds(FAR, "--trace", "trace.jsonl"), [1])

    def test_a_reproducer_keeps_its_seed_also_with_another_setting(self):
        self.seeds("--set=expect.recovery_time.max=1ms", "--seed", "7", code=1)
        reproducer = self.results["runs"][0]["reproducer"]
        self.assertEqual(self.wavetank(1, "run", reproducer), [7])
        self.assertEqual(self.wavetank(0, "run", reproducer, FAR), [7])

    def test_a_gate_takes_the_seeds_of_its_baseline(self):
        self.seeds(FAR, "--seeds", "5..6", output="main.json")
        self.assertEqual(self.seeds(FAR, "--baseline", "main.json"), [5, 6])

    def test_a_median_gets_the_seeds_that_decide_it(self):
        self.assertEqual(self.seeds("--set=expect.recovery_time.p50=10min"), [1, 2, 3, 4, 5, 6])
        self.assertEqual(self.results["scenarios"][0]["limits"][0]["verdict"], "holds")

    def test_a_quantile_that_the_seeds_exceed_fails_and_an_open_one_gets_its_seeds(self):
        self.assertEqual(self.seeds("--set=expect.recovery_time.p99=1ms", code=1), [1, 2, 3])
        self.assertEqual(self.seeds("--set=expect.recovery_time.p90=10min"), list(range(1, 30)))
        self.assertEqual(self.results["scenarios"][0]["limits"][0]["verdict"], "holds")

    def test_a_quantile_beyond_the_budget_or_the_named_seeds_is_inconclusive(self):
        limit = "--set=expect.recovery_time.p99=10min"
        self.assertEqual(self.seeds(limit, "--set=workload.duration=15min", code=6), [1, 2, 3])
        self.assertRegex(" ".join(self.printed.split()), "p99 is estimated at .* use --seeds 299")
        self.seeds(limit, "--seed", "1", code=6)

    def test_shards_together_have_the_seeds_of_the_whole(self):
        limit = self.limit_just_above_ten_seeds()
        (self.folder / "other.yaml").write_text(JOB.replace("name: job", "name: other"))
        for shard in ("1", "2"):
            self.seeds("other.yaml", limit, "--shard", f"{shard}/2", output=f"{shard}.json")
        merged = self.wavetank(0, "report", "1.json", "2.json", "--fail-on-verdict")
        self.assertEqual(merged, self.seeds("other.yaml", limit))
        self.assertEqual(len(merged), 20)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
