"""Runs of healthy systems that a search once reported as possible bugs.

Each file in tests/false_alarms names its seed. It violates nothing, unless `Caused by:` names the settings to blame.
"""

import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path


class FalseAlarms(unittest.TestCase):
    def test_only_the_named_settings_cause_violations(self):
        files = sorted((Path(__file__).parent.parent / "false_alarms").glob("*.yaml"))
        self.assertTrue(files)
        for file in files:
            with self.subTest(file.stem), tempfile.TemporaryDirectory() as folder:
                head = dict(re.findall(r"^# (Seed|Caused by): (.*)$", file.read_text(), re.MULTILINE))
                results = Path(folder) / "results.json"
                command = [sys.argv[1], "run", file, "--seed", head["Seed"], "--failures", "", "--json", results]
                ran = subprocess.run(command, capture_output=True, text=True, check=False)
                self.assertIn(ran.returncode, (0, 1, 6), ran.stdout + ran.stderr)
                findings = json.loads(results.read_text())["runs"][0]["findings"]
                blamed = {each["setting"] for each in findings if each["verdict"] == "violated"}
                self.assertEqual(blamed, set(head.get("Caused by", "").split()), ran.stdout)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
