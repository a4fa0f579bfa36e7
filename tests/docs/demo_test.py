"""The demo's small program must report what `wavetank run` does. Usage: demo_test.py BUILD_FOLDER"""

import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BUILD = Path(sys.argv.pop(1)).resolve()
SCENARIO = next(Path("scenarios/catalog").rglob("ad-attribution.yaml"))


def reports_of(*command):
    """The terminal's text and the page, without the program's own digest."""
    with tempfile.TemporaryDirectory() as folder:
        page = Path(folder, "report.html")
        text = subprocess.check_output([*command, page], text=True, env={"SOURCE_DATE_EPOCH": "0"})
        return text, re.sub(r"\d-[0-9a-f]{16}\b", "", page.read_text())


class DemoTest(unittest.TestCase):
    def test_the_demo_reports_what_the_whole_program_does(self):
        text, page = reports_of(BUILD / "wavetank-demo", SCENARIO)
        expected_text, expected_page = reports_of(BUILD / "wavetank", "run", SCENARIO, "--html")
        self.assertRegex(text, r"^ad-attribution(, \d+ runs)?: PASSED")
        self.assertLessEqual(len(text.splitlines()), 14, text)
        self.assertNotRegex(text, r"(?i)digest|seed|waived|another phase|\bF1\b")
        self.assertEqual(text, expected_text)
        self.assertEqual(page.split("<"), expected_page.split("<"))


if __name__ == "__main__":
    unittest.main()
