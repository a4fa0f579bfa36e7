#!/usr/bin/env python3
"""The quick set hits work in flight. Usage: backlog_test.py BINARY CATALOGUE."""

import shutil
import unittest
from pathlib import Path

from full_check import only_in_full_check
from program_case import main
from testing import RealProcesses


def batches(sink, *options):
    output = {"file": "done.txt"} if sink == "file" else {"service": "queue", "query": "done"}
    return {"version": 2, "name": "batches", "system": "application", "kafka": {"enabled": False}, "settle": "500ms",
            "expect": {"converge_within": "5s"},
            "services": {"queue": {"use": "redis", "properties": ["appendonly=yes", "appendfsync=always"]}},
            "workers": {"command": ["python3", "-S", "batch_queue_app.py", sink, *options], "ready": "reading"},
            "inputs": {"orders": {"file": "orders.txt", "records": 600, "unique": "1", "service": "queue"}},
            "outputs": {"done": output}}


@unittest.skipUnless(shutil.which("redis-server"), "needs Redis")
class Backlog(RealProcesses):
    def setUp(self):
        super().setUp()
        shutil.copy(Path(__file__).with_name("batch_queue_app.py"), self.folder)
        (self.folder / "orders.txt").write_text("o-1001\n")

    def failed_faults(self, scenario):
        (search,) = self.results(1, scenario, "--quick", "--budget=0s", "--shrink=0s", "-j1",
                                 "--failures", "")["real_searches"]
        return [each["description"] for each in search["faults"] if each["state"] == "failed"]

    @only_in_full_check
    def test_a_worker_that_drops_the_rest_of_its_batch_at_sigterm_is_found(self):
        """No message shows the writes to a file. tests/tester/generator_test.cc checks how the signal is timed then."""
        self.assertEqual(self.failed_faults(batches("file", "drop-rest")),
                         ["a worker gets SIGTERM while it works off a backlog"], self.text)

    @only_in_full_check
    def test_one_of_the_two_signals_finds_it_in_batches_of_any_length(self):
        """Which one depends on the length of the held reply, and so on the environment."""
        self.assertIn(self.failed_faults(batches("list", "drop-rest")),
                      (["a worker gets SIGTERM while it works off a backlog"],
                       ["a worker gets SIGTERM one record later in a backlog"]), self.text)

    def test_it_is_also_found_if_the_first_signal_comes_at_the_end_of_a_batch(self):
        self.assertEqual(self.failed_faults(batches("list", "drop-rest", "threes")),
                         ["a worker gets SIGTERM one record later in a backlog"], self.text)


if __name__ == "__main__":
    main()
