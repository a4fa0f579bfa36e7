#!/usr/bin/env python3
"""Output gap, latency, outages and the terminal report of `wavetank run`. Usage: output_test.py BINARY CATALOGUE."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY, CATALOGUE = os.path.abspath(sys.argv[1]), os.path.abspath(sys.argv[2])
SECOND = 1e9

PLAIN = """version: 2
system: barrier
assume: idle
name: plain
job: {sources: {in: {partitions: 2}}, sinks: {out: {from: in, partitions: 1}}}
workload: {rate: 40/s, duration: 40s}
engine: {checkpoint: {interval: 2s}}
"""
WINDOWED = """version: 2
system: barrier
assume: idle
name: windowed
job:
  sources: {in: {partitions: 3}}
  operators: {sums: {from: in, window: 10s}}
  sinks: {out: {from: sums}}
workload: {rate: 60/s, keys: {count: 5}, duration: 55s}
engine: {checkpoint: {interval: 1s}}
"""
BLOCKED_SINK = """version: 2
system: barrier
assume: idle
name: blocked-sink
job: {sources: {in: {partitions: 1}}, sinks: {out: {from: in}}}
workload: {rate: 5/s, duration: 8min, linger: 1s}
engine: {profile: flink-2, checkpoint: {interval: 20s}}
faults: [{at: 50s, for: 320s, drop: {link: worker-* -> broker-*, type: log.produce}}]
expect: {recovery_time: {max: 3min}}
"""
BUSY = """version: 2
system: barrier
assume: idle
name: busy
cluster: {workers: {count: 2, slots: 1, cores: 1}}
job: {sources: {in: {partitions: 2}}, sinks: {out: {from: in}}}
workload: {rate: 200/s, duration: 30s}
faults: [{at: 12s, kill: worker-1, restart_after: 8s}]
expect: {recovery_time: {max: 5min}, converge_within: 5min}
"""


class Runs(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="wavetank-output-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def wavetank(self, *arguments):
        environment = dict(os.environ, WAVETANK_CATALOG=CATALOGUE)
        return subprocess.run(
            [BINARY, *arguments], capture_output=True, text=True, check=False, cwd=self.folder, env=environment
        )

    def run_text(self, text, *settings, options=(), code=0):
        """Runs the scenario, keeps what it printed in `self.done`, and returns its first run."""
        (self.folder / "s.yaml").write_text(text)
        sets = [word for setting in settings for word in ("--set", setting)]
        seed = () if "--seeds" in options else ("--seed", "1")
        self.done = self.wavetank("run", "s.yaml", "--failures", "", "--json", "r.json", *seed, *sets, *options)
        self.assertEqual(self.done.returncode, code, self.done.stdout + self.done.stderr)
        self.results = json.loads((self.folder / "r.json").read_text())
        return self.results["runs"][0]

    @staticmethod
    def finding(run, name):
        return next((finding for finding in run["findings"] if finding["invariant"] == name), None)

    def assert_seconds(self, nanoseconds, low, high):
        self.assertTrue(low <= nanoseconds / SECOND <= high, f"{nanoseconds / SECOND} s is not in {low}..{high}")


class Consumer(Runs):
    def test_a_record_waits_half_a_checkpoint_interval_in_the_median(self):
        run = self.run_text(PLAIN)
        latency, gap = run["consumer"]["latency"], run["consumer"]["longest_gap"]
        self.assertEqual((latency["results"], latency["censored"], latency["cause"]), (1600, 0, ""))
        self.assert_seconds(latency["p50_ns"], 0.95, 1.2)
        self.assert_seconds(latency["max_ns"], 1.95, 2.2)
        self.assert_seconds(gap["length_ns"], 1.95, 2.2)
        self.assertEqual((gap["sink"], gap["cause"], gap["censored"]), ("out", "", False))
        self.assertIsNone(self.finding(run, "latency"))
        self.assertIsNone(self.finding(run, "output-gap"))

    def test_a_large_run_has_exact_counts_and_the_same_quantiles(self):
        latency = self.run_text(PLAIN, "workload.rate=3k/s")["consumer"]["latency"]
        self.assertEqual(latency["results"], 120_000)
        self.assert_seconds(latency["p50_ns"], 0.95, 1.2)
        self.assert_seconds(latency["p99_ns"], 1.9, latency["max_ns"] / SECOND)

    def test_the_latency_of_a_window_starts_at_its_end_and_includes_the_watermark(self):
        latency = self.run_text(WINDOWED)["consumer"]["latency"]
        self.assertEqual(latency["results"], 25, "five windows of five keys; the sixth is closed by the end of input")
        self.assert_seconds(latency["max_ns"], 0, 1.3)
        latency = self.run_text(WINDOWED, "job.sources.in.out_of_order=3s")["consumer"]["latency"]
        self.assert_seconds(latency["p50_ns"], 3, 4.3)

    def test_the_time_before_the_first_window_closes_is_no_gap(self):
        run = self.run_text(WINDOWED, "job.operators.sums.window=40s", "expect.output_gap=2s")
        self.assert_seconds(run["consumer"]["longest_gap"]["began_ns"], 40, 40)
        self.assertEqual(self.finding(run, "output-gap")["verdict"], "holds")

    def test_a_limit_is_inconclusive_if_no_window_closes_while_input_arrives(self):
        self.run_text(WINDOWED, "job.operators.sums.window=5min", "expect.latency.p99=2s", code=6)
        self.assertIn("latency was never exercised: no result was due", self.done.stdout)

    def test_an_idle_partition_is_named_and_meets_no_limit(self):
        idle = ("workload.silent.partitions=1", "workload.silent.after=15s")
        view = self.run_text(WINDOWED, *idle)["consumer"]
        self.assertIn("idle partition in/2 held back the watermark", " ".join(self.done.stdout.split()))
        self.assertTrue(view["longest_gap"]["censored"])
        self.assert_seconds(view["longest_gap"]["length_ns"], 43, 45)
        self.assertEqual((view["latency"]["results"], view["latency"]["censored"]), (25, 20))
        run = self.run_text(WINDOWED, *idle, "expect.output_gap=1h", "expect.latency.p50=1h", code=1)
        for name in ("output-gap", "latency"):
            self.assertIn("idle partition in/2", self.finding(run, name)["witnesses"][0])

    def test_a_bounded_partition_that_ends_holds_nothing_back(self):
        idle = ("workload.silent.partitions=1", "workload.silent.after=15s")
        run = self.run_text(WINDOWED, *idle, "workload.bounded=true")
        self.assertEqual(run["consumer"]["latency"]["censored"], 0)
        self.assert_seconds(run["consumer"]["latency"]["max_ns"], 0, 1.3)

    def test_windows_over_a_file_use_its_event_times(self):
        rows = "".join(f"k{i % 12},{1_714_564_800_000 + i * 50}\n" for i in range(700))
        (self.folder / "events.csv").write_text("key,time\n" + rows)
        text = WINDOWED.replace("{rate: 60/s, keys: {count: 5}, duration: 55s}", "{file: events.csv}")
        latency = self.run_text(text, "job.sources.in.partitions=1")["consumer"]["latency"]
        self.assertEqual((latency["results"], latency["censored"]), (36, 0))
        self.assert_seconds(latency["max_ns"], 0.01, 1.3)

    def test_a_job_that_never_commits_owes_every_result(self):
        text = PLAIN + "faults: [{at: 0s, kill: store-*, permanent: true}]\n"
        run = self.run_text(text, "expect.output_gap=1h", "expect.latency.max=1h", "expect.converge_within=10s", code=1)
        view = run["consumer"]
        self.assertEqual((view["latency"]["results"], view["latency"]["censored"]), (1600, 1600))
        self.assertTrue(view["longest_gap"]["censored"])
        self.assertRegex(view["longest_gap"]["cause"], "did not complete|was restarting")
        self.assertEqual(self.finding(run, "output-gap")["verdict"], "violated")
        self.assertEqual(self.finding(run, "latency")["verdict"], "violated")

    def test_a_stall_names_its_cause(self):
        causes = {
            "{at: 10s, kill: worker-*, restart_after: 12s}": "the job was restarting for 1",
            "{at: 10s, for: 12s, drop: {link: worker-* -> broker-*, type: log.produce}}": (
                "did not complete for 1"
            ),
            "{at: 10s, for: 12s, drop: {link: worker-* -> broker-*, type: log.fetch}}": "reading partition in/",
        }
        for fault, cause in causes.items():
            run = self.run_text(PLAIN + f"faults: [{fault}]\n", "expect.output_gap=5s", code=1)
            self.assertIn(cause, self.finding(run, "output-gap")["witnesses"][0])

    def test_checkpoints_that_time_out_are_named_although_the_restarts_take_longer(self):
        text = PLAIN + "cluster: {store_disk: {write: 1kbit/s}}\n"
        run = self.run_text(text, "engine.profile=flink-2", "engine.checkpoint.timeout=200ms", code=1)
        self.assertRegex(run["consumer"]["longest_gap"]["cause"], r"^checkpoints 1 to \d+ did not complete")

    def test_a_limit_below_the_checkpoint_interval_gets_advice_at_its_line(self):
        run = self.run_text(PLAIN + "expect: {latency: {p50: 1500ms, p99: 1500ms}}\n", code=1)
        self.assertRegex(self.finding(run, "latency")["summary"], r"^p99 \S+ s \(limit 1.50 s\)$")
        self.assertRegex(self.done.stdout, r"(?s)Why: +Nothing stalled.*\(s.yaml:8\)")

    def test_a_suite_has_the_worst_figures_of_its_runs_also_from_shards(self):
        text = PLAIN + "not_simulated: [timers]\nfaults: [{at: 9s, kill: worker-*, restart_after: 1s}]\n"
        self.run_text(text, options=("--seeds", "3"))
        whole = self.results["scenarios"][0]
        views = [run["consumer"] for run in self.results["runs"]]
        self.assertEqual(whole["consumer"]["latency"]["p99_ns"], max(view["latency"]["p99_ns"] for view in views))
        self.assertEqual(whole["consumer"]["latency"]["results"], 4800)
        self.assertEqual(whole["caveats"], self.results["runs"][0]["caveats"])
        for part in "12":
            self.wavetank("run", "s.yaml", "--seeds", "3", "--shard", f"{part}/2", "--json", f"{part}.json")
        self.wavetank("report", "1.json", "2.json", "--json", "merged.json")
        merged = json.loads((self.folder / "merged.json").read_text())["scenarios"][0]
        for member in ("consumer", "caveats", "invariants"):
            self.assertEqual(merged[member], whole[member])


class Outages(Runs):
    def test_failures_without_a_commit_between_them_are_one_outage(self):
        run = self.run_text(BLOCKED_SINK, code=1)
        (outage,) = run["episodes"]
        self.assertGreaterEqual(outage["attempts"], 2)
        self.assert_seconds(outage["ended_ns"] - outage["began_ns"], 300, 360)
        self.assertEqual(sum(outage["phases"].values()), outage["ended_ns"] - outage["began_ns"])

    def test_checkpoints_with_nothing_to_commit_separate_two_recoveries(self):
        faults = "faults: [{at: 5s, kill: worker-*, restart_after: 1s}, {at: 20s, kill: worker-*, restart_after: 1s}]\n"
        self.assertEqual(len(self.run_text(WINDOWED + faults, "job.operators.sums.window=40s")["episodes"]), 2)

    def test_a_job_without_spare_capacity_has_not_recovered(self):
        (episode,) = self.run_text(BUSY, "engine.costs.per_record=10ms", code=1)["episodes"]
        self.assertTrue(episode["censored"] and episode["outlasted_input"])
        self.assertIn("caught up only because the input ended", self.done.stdout)

    def test_a_recovery_that_the_end_of_input_shortened_is_checked_by_its_projected_length(self):
        half_busy = "engine.costs.per_record=5ms"
        (whole,) = self.run_text(BUSY, half_busy, "workload.duration=1min")["episodes"]
        (short,) = self.run_text(BUSY, half_busy, "workload.duration=13s")["episodes"]
        self.assertAlmostEqual(short["ended_ns"], whole["ended_ns"], delta=2 * SECOND)
        self.assertTrue(short["outlasted_input"])
        self.assertRegex(self.done.stdout, r"a crash of .* projected")
        seconds = round((whole["ended_ns"] - whole["began_ns"]) / SECOND)
        fixed = BUSY.replace("at: 12s,", "at: 12s, phase: fixed,")  # the limits are for this moment
        # A projection is too inexact to meet a limit that is close.
        for limit, code in ((2 * seconds, 0), (seconds + 2, 6), (seconds - 2, 1)):
            self.run_text(fixed, half_busy, "workload.duration=13s", f"expect.recovery_time.max={limit}s", code=code)

    def test_a_job_with_spare_capacity_may_recover_after_the_input_has_ended(self):
        (episode,) = self.run_text(BUSY, "engine.costs.per_record=200us", "workload.duration=15s")["episodes"]
        self.assertGreater(episode["ended_ns"], 20 * SECOND)
        self.assertFalse(episode["censored"])


class Terminal(Runs):
    def assert_short(self, text):
        lines = text.splitlines()
        self.assertLessEqual(len(lines), 25, text)
        self.assertLessEqual(max(map(len, lines)), 100, text)
        self.assertEqual(lines[-1], "PASSED")

    def test_a_passing_run_fits_one_screen(self):
        for name in ("idle-crash", "worker-crash-partition"):
            done = self.wavetank("run", name, "--seed", "1")
            self.assert_short(done.stderr + done.stdout)
            for label in ("  fault ", "✓ exactly-once", "✓ recovery"):
                self.assertIn("\n" + label, done.stdout)
            self.assertNotRegex(done.stdout.partition("\n")[2], r"(?i)digest|seed|waived|another phase|\bF1\b")
            verbose = self.wavetank("run", name, "--seed", "1", "--verbose").stdout
            for label in ("Faults", "Recoveries", "Output gap", "Latency", "Checks", "Digest"):
                self.assertIn("\n" + label, verbose)

    def test_long_lists_are_shortened_unless_verbose(self):
        faults = "".join(f"  - {{at: {at}s, kill: worker-*, restart_after: 1s}}\n" for at in range(3, 170, 9))
        run = self.run_text(f"{PLAIN}faults:\n{faults}", "workload.duration=3min", "engine.restart.max=1s")
        self.assert_short(self.done.stdout)
        self.assertIn("and 11 more (--verbose)", self.done.stdout)
        verbose = self.wavetank("report", "r.json", "--verbose").stdout
        for name in [entry["id"] for entry in run["ledger"]] + [finding["invariant"] for finding in run["findings"]]:
            self.assertIn(f" {name} ", verbose)

    def test_a_failing_run_ends_with_its_command_and_verdict(self):
        self.run_text(PLAIN, "expect.output_gap=1s", code=1)
        command, verdict = self.done.stdout.splitlines()[-2:]
        self.assertEqual(command, "Reproduce: wavetank run s.yaml --seed 1 --set expect.output_gap=1s")
        self.assertEqual(verdict, "FAILED")

    def test_run_prints_the_warnings_of_validate(self):
        self.run_text(PLAIN + "faults: [{at: 9min, kill: worker-1}]\n", "engine.transaction_timeout=20s", code=6)
        warnings = self.wavetank("validate", "s.yaml", "--set", "engine.transaction_timeout=20s").stderr
        self.assertIn("transaction_timeout", warnings)
        self.assertEqual(sorted(self.done.stderr.splitlines()), sorted(warnings.splitlines()))

    def test_users_text_stays_text(self):
        (self.folder / "events.csv").write_text('key,time\n"a\n::error::b",1714564800\n=1+1,1714564801\n')
        text = PLAIN.replace("{rate: 40/s, duration: 40s}", "{file: events.csv}")
        text += 'summary: "one\\n::error::two \\e[31m"\n'
        text += 'faults: [{id: "\\e[2J", at: 1s, kill: worker-*, restart_after: 1s}]\n'
        self.run_text(text, "expect.results=3", options=("--rows", "rows.csv", "--verbose"), code=1)
        self.assertIn(r"one\n::error::two \x1b[31m", self.done.stdout)
        self.assertNotIn("\x1b", self.done.stdout)
        self.assertNotIn("\n::", self.done.stdout)
        self.assertIn(",'=1+1,", (self.folder / "rows.csv").read_text())


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
