#!/usr/bin/env python3
"""The default report of `run`: a row for each fault, in a screen. Usage: short_answer_test.py BINARY CATALOGUE."""

import html
import json
import re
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
cluster: {workers: {count: 2}}
job:
  sources: {events: {partitions: 2}}
  sinks: {out: {from: events}}
engine: {checkpoint: {interval: 1s}}
workload: {rate: 20/s, duration: 100s}
faults:
  - {id: short, at: 10s, phase: fixed, kill: workers, restart_after: 3s}
  - {id: long, at: 40s, phase: fixed, kill: workers, restart_after: 20s}
  - {id: twice, at: 85s, duplicate: {share: 10%}, for: 5s}
expect: {recovery_time: {max: 2min}}
"""


class ShortAnswer(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "job.yaml").write_text(JOB)

    def wavetank(self, code, *arguments):
        done = subprocess.run([BINARY, *arguments], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def answer(self, code, *settings):
        sets = [f"--set={setting}" for setting in settings]
        text = self.wavetank(code, "run", "job.yaml", *sets, "--json", "out.json", "--html", "out.html")
        self.runs = json.loads((self.folder / "out.json").read_text())["runs"]
        self.rows = {line.split()[0]: re.split(r" {2,}", line.strip())[2:] for line in text.splitlines()
                     if re.match(r"  (short|long|twice) ", line)}
        return text

    def recoveries(self, fault):
        return [episode["total_ns"] / 1e9 for run in self.runs for episode in run["episodes"]
                if fault in episode["faults"]]

    def test_the_page_has_a_row_for_a_single_fault_only_if_the_seeds_differ(self):
        for downtime, has_row in (("3s", True), ("150s", False)):
            self.answer(0, f"faults=[{{id: long, at: 40s, phase: fixed, kill: workers, restart_after: {downtime}}}]",
                        "workload.duration=5min", "expect.recovery_time.max=10min")
            self.assertEqual(any(re.search("–| to ", cell) for cell in self.rows["long"]), has_row, self.rows)
            page = (self.folder / "out.html").read_text()
            self.assertEqual("from the fastest to the slowest run" in page, has_row)
        self.assertRegex(page, r"With seed \d+, the recovery spent")

    def test_each_fault_has_its_own_range_of_recoveries_and_its_output_gap(self):
        text = self.answer(0)
        self.assertLessEqual(len(text.splitlines()), 18, text)
        self.assertEqual(text.splitlines()[-1], "PASSED")
        for fault, downtime in (("short", 3), ("long", 20)):
            recovery, gap = ([float(number) for number in re.findall(r"[\d.]+", cell)] for cell in self.rows[fault])
            self.assertAlmostEqual(recovery[0], min(self.recoveries(fault)), delta=0.06)
            self.assertAlmostEqual(recovery[-1], max(self.recoveries(fault)), delta=0.06)
            self.assertTrue(downtime <= gap[-1] <= downtime + 15, self.rows[fault])
        self.assertEqual(self.rows["twice"][0], "✓ none")

    def test_only_the_fault_over_the_limit_is_marked(self):
        text = self.answer(1, "expect.recovery_time.max=15s")
        self.assertEqual([cells[0][0] for cells in self.rows.values()], ["✓", "✗", "✓"])
        self.assertRegex(text, r"Why: +The recovery from long spent")
        slowest = max(self.runs, key=lambda run: max(episode["total_ns"] for episode in run["episodes"]))
        self.assertIn(f"Reproduce: wavetank run job.yaml --seed {slowest['seed']} ", text)

    def test_a_stored_result_and_the_page_show_the_same_figures(self):
        text = self.answer(0)
        self.assertEqual(self.wavetank(0, "report", "out.json"), text)
        page = html.unescape((self.folder / "out.html").read_text())
        for cells in self.rows.values():
            for cell in cells:
                self.assertIn(f">{cell}<", page)

    def test_a_limit_that_was_not_checked_gets_no_tick(self):
        idle = "cluster.workers.count=5", "faults=[{id: short, at: 10s, kill: worker-5, restart_after: 1s}]"
        text = self.answer(6, *idle, "seeds=1")
        self.assertEqual(self.rows["short"][0], "none")
        self.assertNotIn("✓ recovery", text)

    def test_users_text_stays_text(self):
        text = self.answer(0, r'faults=[{id: "\e[2J<b>", at: 5s, kill: workers, restart_after: 1s}]')
        self.assertIn(r"\x1b[2J<b>", text)
        self.assertNotIn("2J<b>", (self.folder / "out.html").read_text())

    def test_verbose_adds_the_details_of_the_worst_seed(self):
        text = self.wavetank(0, "run", "job.yaml", "--verbose")
        for part in ("  long ", "the worst of 3", "\nRecoveries\n", "\nChecks\n", "\nLatency "):
            self.assertIn(part, text)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
