#!/usr/bin/env python3
"""An output option never replaces an input file. Usage: overwrite_test.py BINARY CATALOGUE."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = os.path.abspath(sys.argv[1])
FILES = {
    "jobs/events.csv": "key,time\na,1714564800\nb,1714564801\n",
    "jobs/base.yaml": "version: 1\nname: base\njob: {sources: {in: {partitions: 1}}, sinks: {out: {from: in}}}\n",
    "jobs/job.yaml": "version: 1\nname: job\nextends: base.yaml\nworkload: {file: events.csv}\n",
}


class Overwrite(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "jobs").mkdir()
        for name, text in FILES.items():
            (self.folder / name).write_text(text)

    def wavetank(self, *arguments):
        return subprocess.run([BINARY, *arguments], cwd=self.folder, capture_output=True, text=True, check=False)

    def assert_refused(self, name, *arguments):
        before = (self.folder / name).read_bytes()
        done = self.wavetank(*arguments, name)
        self.assertEqual(done.returncode, 2, done.stdout)
        self.assertIn("would overwrite an input file", done.stderr)
        self.assertEqual((self.folder / name).read_bytes(), before)

    def test_run_keeps_its_scenario_its_base_and_its_events(self):
        for name in FILES:
            for option in ("--csv", "--rows", "--trace"):
                with self.subTest(name=name, option=option):
                    self.assert_refused(name, "run", "jobs/job.yaml", option)

    def test_earlier_results_are_replaced_but_a_history_is_not(self):
        for _ in range(2):
            self.assertEqual(self.wavetank("run", "jobs/job.yaml", "--json", "r.json").returncode, 0)
        self.assertEqual(self.wavetank("history", "add", "r.json", "--db", "h.sqlite").returncode, 0)
        self.assert_refused("h.sqlite", "report", "r.json", "--history", "h.sqlite", "--json")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
