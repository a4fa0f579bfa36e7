#!/usr/bin/env python3
"""A skipped test is named, and fails CI unless its reason is listed. Usage: skips_test.py BINARY CATALOGUE."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SUITE = """import unittest
class Some(unittest.TestCase):
    def test_one(self):
        self.skipTest("needs jq")
unittest.main()
"""
JUNIT = """<testsuite><testcase name="good" status="run"/>
<testcase name="real.Sandbox.x" status="notrun"><skipped message="SKIP_REGULAR_EXPRESSION_MATCHED"/>
<system-out>x.cc:7: Skipped
no user namespaces
</system-out></testcase></testsuite>"""


class Skips(unittest.TestCase):
    def count(self, allowed=None):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in (("some_test.py", SUITE), ("tests.xml", JUNIT), ("allowed", allowed or "")):
            (folder / name).write_text(text)
        subprocess.run([sys.executable, ROOT / "tests/run_suite.py", "some_test.py"], cwd=folder, check=True,
                       capture_output=True, env=os.environ | {"WAVETANK_SKIPS": "skips"})
        options = [] if allowed is None else ["--allowed", "allowed"]
        return subprocess.run([sys.executable, ROOT / ".ci/count_tests.py", *options, "tests.xml", "skips"],
                              cwd=folder, text=True, capture_output=True, check=False)

    def test_outside_ci_a_skip_is_named_and_passes(self):
        done = self.count()
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("1 passed, 0 failed, 2 skipped", done.stdout)
        self.assertIn("needs jq, such as some_test.Some.test_one", done.stdout)

    def test_in_ci_each_reason_must_be_listed(self):
        self.assertEqual([self.count(allowed).returncode for allowed in
                          ("needs jq\n", "no user\n", "# none\n\n", "needs jq\nno user\n")], [1, 1, 1, 0])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
