"""The base class for a new suite that runs the program. A suite's first argument is the program."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = os.path.abspath(sys.argv[1])


class ProgramCase(unittest.TestCase):
    """Each test has an empty `folder`, in which the program runs."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def output(self, code, *words):
        """What a command that exits with `code` prints."""
        done = subprocess.run([BINARY, *words], cwd=self.folder, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def wavetank(self, code, *words):
        """The same on one line, so that an assertion does not depend on where lines break."""
        return " ".join(self.output(code, *words).split())

    def json_of(self, name):
        return json.loads((self.folder / name).read_text())


def main():
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
