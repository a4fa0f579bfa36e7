"""Runs `wavetank test` on real processes, without Kafka. A suite's first argument is the program."""

import json
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from program_case import BINARY, ProgramCase

HAS_NAMESPACES = subprocess.run(
    "PATH=$PATH:/usr/sbin unshare -Urnpf --mount-proc ip link add name one type veth", shell=True, check=False,
    capture_output=True).returncode == 0
IDLE = {"command": ["sh", "-c", "echo idle; exec sleep infinity"], "ready": "idle"}


def shop(api=(), ship=(), **keys):
    """The scenario of durable_queue_app.py, with the options of its two clients."""
    app = ["python3", "-S", "durable_queue_app.py"]
    return {"version": 2, "name": "shop", "system": "application", "kafka": {"enabled": False}, "settle": "500ms",
            "expect": {"converge_within": "10s"},
            "services": {"queue": {"command": [*app, "queue"], "port": 7000}},
            "programs": {"api": {"command": [*app, "api", *api], "port": 8080},
                         "ship": {"command": [*app, "worker", *ship], "ready": "subscribed"}},
            "inputs": {"orders": {"file": "orders.jsonl", "rate": "5/s", "http": "http://localhost:8080/orders"}},
            "outputs": {"shipped": {"file": "remote/shipped.jsonl", "format": "jsonl"}, "queue": {"guarantee": "none"}},
            **keys}


@unittest.skipUnless(HAS_NAMESPACES, "needs user namespaces and iproute2")
class RealProcesses(ProgramCase):
    def setUp(self):
        super().setUp()
        shutil.copy(Path(__file__).with_name("durable_queue_app.py"), self.folder)
        (self.folder / "orders.jsonl").write_text("".join(f'{{"id":"o-{n}"}}\n' for n in range(1001, 1031)))
        self.text = ""

    def command_for(self, scenario, *options):
        (self.folder / "shop.yaml").write_text(json.dumps(scenario))
        return [BINARY, "test", "shop.yaml", "--json", "run.json", *options]

    def results(self, code, scenario, *options, env=None, prefix=()):
        """The JSON of a test that exits with `code`. What it has printed is in `text`."""
        done = subprocess.run([*prefix, *self.command_for(scenario, *options)], cwd=self.folder, text=True,
                              env=os.environ | (env or {}), capture_output=True, check=False)
        self.text = done.stderr + done.stdout
        self.assertEqual(done.returncode, code, self.text)
        return self.json_of("run.json")
