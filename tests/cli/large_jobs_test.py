#!/usr/bin/env python3
"""Real numbers, `scale: auto` and the warm start. Usage: large_jobs_test.py BINARY CATALOGUE."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY, CATALOGUE = Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve()

# A click finds one view on average, but only if the join holds the last ten minutes.
JOIN = """version: 1
name: job
scale: auto
cluster: {workers: {count: 3, slots: 2}, object_store: {per_client: 100MB/s}}
job:
  state: 1GB
  busy: 30%
  sources: {views: {partitions: 4}, clicks: {partitions: 4}}
  operators: {matched: {from: [views, clicks], interval_join: {lower: 0s, upper: 10min}}}
  sinks: {out: {from: matched}}
workload:
  duration: 40s
  record_size: 300B
  keys: {count: 3M}
  sources: {views: {rate: 5k/s}, clicks: {rate: 2k/s}}
engine: {checkpoint: {interval: 2s, incremental: true}}
"""
SMALL = """version: 1
name: job
start: warm
job:
  sources: {events: {partitions: 2}}
  operators: {counts: {from: events, window: {tumbling: 2s}}}
  sinks: {out: {from: counts}}
workload: {rate: 100/s, keys: {count: 20}, duration: 20s}
"""
RELAY = """version: 1
name: job
scale: auto
job: {busy: 30%, sources: {events: {partitions: 4}}, sinks: {out: {from: events}}}
workload: {rate: 60k/s, duration: 10s}
"""


def wavetank(command, scenario, *settings, options=(), code=0):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "job.yaml").write_text(scenario)
        done = subprocess.run([BINARY, command, "job.yaml", *options, *(f"--set={each}" for each in settings)],
                              cwd=folder, capture_output=True, text=True, check=False)
    assert done.returncode == code, done.stdout[-2000:] + done.stderr
    return done


def run(scenario, *settings, code=0):
    with tempfile.TemporaryDirectory() as folder:
        results = Path(folder, "results.json")
        wavetank("run", scenario, *settings, options=("--json", results), code=code)
        return json.loads(results.read_text())["runs"][0]


def reached(result, name):
    return next(float(one["reached"].split()[0]) for one in result["scale"]["figures"] if one["name"] == name)


class Scaled(unittest.TestCase):
    def test_a_join_starts_full_and_reports_real_units(self):
        result = run(JOIN, "faults=[{at: 10s, kill: worker-1, restart_after: 1s}]")
        self.assertGreater(result["scale"]["record_weight"], 1)
        self.assertAlmostEqual(result["counts"]["input_records"] / 280_000, 1, delta=0.01)
        self.assertEqual(result["accounting"]["input"], result["counts"]["input_records"])
        self.assertAlmostEqual(result["counts"]["output_records"] / 80_000, 1, delta=0.1)
        self.assertAlmostEqual(result["chronicle"]["checkpoints"][0]["bytes"] / 1e9, 1, delta=0.05)
        self.assertAlmostEqual(reached(result, "busy"), 30, delta=4)
        self.assertEqual(result["episodes"][0]["began_ns"], 10e9)
        # A worker with two of the four tasks downloads 500 MB at 100 MB/s.
        self.assertAlmostEqual(result["episodes"][0]["phases"]["restore_ns"] / 1e9, 5.5, delta=1)

    def test_every_stream_system_reaches_the_busy_share(self):
        for system in ("barrier", "kafka-streams", "kafka-consumer", "spark", "storm", "active-replicas"):
            with self.subTest(system):
                result = run(f"{RELAY}system: {system}\n")
                self.assertGreater(result["scale"]["record_weight"], 1)
                self.assertAlmostEqual(result["accounting"]["delivered"] / 600_000, 1, delta=0.01)
                self.assertAlmostEqual(reached(result, "busy"), 30, delta=5)

    def test_a_join_whose_keys_cannot_be_scaled_is_inconclusive(self):
        job = JOIN.replace("{matched: {from: [views, clicks]", "{a: {from: views, key_by: {k: hash(key)}}, "
                           "b: {from: clicks, key_by: {k: hash(key)}}, matched: {from: [a, b]")
        self.assertEqual([one["name"] for one in run(job, code=6)["differences"]], ["scaled-run"])

    def test_what_the_weight_cannot_decide_is_inconclusive(self):
        parsed = JOIN.replace("{matched: {from: [views,", "{parse: {from: views, function: {poison: key > 2900000, "
                              "on_error: dead_letter}}, matched: {from: [parse,")
        for job, settings, text in (
            (parsed, ("workload.duration=5s",), "reads a key"),
            (RELAY, ("workload.late.share=0.0001%", "expect.late=0"), "A limit on late records"),
            (RELAY, ("workload.rate=240k/s",), "The job cannot keep up with its input"),
        ):
            self.assertIn(text, wavetank("run", job, *settings, code=6).stdout)


class Warm(unittest.TestCase):
    def test_an_early_fault_restores_the_checkpoint_of_the_warm_up(self):
        fault = "faults=[{at: 10ms, kill: worker-1, restart_after: 1s}]"
        self.assertIn("job.deploying checkpoint=1", wavetank("run", SMALL, fault, options=("--timeline",)).stdout)

    def test_a_trigger_does_not_count_the_events_of_the_warm_up(self):
        result = run(SMALL, "faults=[{on: {event: checkpoint.completed}, kill: worker-1, restart_after: 1s}]")
        self.assertTrue(0 < result["episodes"][0]["began_ns"] < 5e9)

    def test_counts_leave_out_the_history(self):
        job = SMALL.replace("window: {tumbling: 2s}",
                            "function: {poison: value > 90, on_error: dead_letter, retries: 0}")
        result = run(job, "expect.dead_letters=150..250")
        self.assertAlmostEqual(result["counts"]["output_records"] + result["counts"]["dead_letters"], 2000, delta=3)
        self.assertEqual(result["accounting"]["dead_letters"], result["counts"]["dead_letters"])

    def test_an_output_gap_includes_its_part_before_the_start(self):
        gap = run(SMALL, "faults=[{at: 10ms, kill: worker-1, restart_after: 1s}]")["consumer"]["longest_gap"]
        self.assertTrue(-6e9 < gap["began_ns"] < 0, gap)

    def test_duplicates_are_still_found(self):
        wavetank("run", SMALL, "job.sinks.out.mode=plain", "expect.guarantee=exactly_once",
                 "faults=[{on: {event: checkpoint.completed, after: 4s}, kill: worker-1, restart_after: 1s}]", code=1)

    def test_a_warm_run_is_deterministic(self):
        wavetank("run", SMALL, "faults=[{at: 5s, kill: worker-1, restart_after: 1s}]",
                 options=("--seeds", "3", "--check-determinism", "1"))


class BeforeTheRun(unittest.TestCase):
    def test_a_long_run_names_the_line_that_makes_it_cheap(self):
        job = (CATALOGUE / "barrier/production/ad-attribution.yaml").read_text()
        self.assertRegex(wavetank("validate", job, "scale=none").stderr,
                         r"(?s)GB of memory.*add the line `scale: auto`")
        self.assertIn("s of CPU time", wavetank("validate", job).stdout)

    def test_a_shortage_is_named_with_its_amount(self):
        for job, setting, text in (
            (RELAY, "workload.rate=300k/s", "needs 150 % of the CPU"),  # the cost per record is that of the file
            (RELAY, "workload.record_size=5kB", "needs 300 MB/s for the input and has 125 MB/s"),
            (JOIN, "job.state=90GB", "needs 3 GB/s, and the workers together get 300 MB/s"),
        ):
            self.assertIn(text, wavetank("validate", job, setting).stderr)

    def test_contradicting_numbers_are_refused(self):
        for job, setting, text in (
            (RELAY, "job.state=1GB", "no stateful operator"),
            (JOIN, "job.operators.matched.state=2GB", "add up to 2 GB, not 1 GB"),
            (JOIN, "engine.weight.record=10", "chooses the weights itself"),
        ):
            self.assertIn(text, wavetank("validate", job, setting, code=2).stderr)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
