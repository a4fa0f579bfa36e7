"""Model-written run records of an application that gets 24 offers for three products, and is killed once."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PASSED, FAILED, INVALID, INCONCLUSIVE = 0, 1, 2, 6
BEGAN_MS, SECOND = 1_798_000_000_000, 10**9
FIRST_OFFER_MS = 1_700_000_000_000
PRODUCTS = ("tea", "rice", "salt")
OFFERS = [{"id": f"offer-{i}", "product": PRODUCTS[i % 3], "cents": 100 + (i * 7 + 11) % 24 * 13,
           "at": FIRST_OFFER_MS + i * 1217} for i in range(24)]
SCENARIO = """version: 1
name: prices
system: application
workers: {command: [prices]}
inputs: {offers: {file: offers.jsonl}}
faults: [{id: crash, at: 2s, kill: worker-1, restart_after: 1s}]
"""


def stream(name, kind, reference, results):
    """Each result is a key and a value."""
    return [{"stream": {"name": name, "kind": kind, "reference": reference}}] + [
        {"record": {"partition": 0, "offset": offset, "timestamp_ms": BEGAN_MS, "written_ns": 9 * SECOND,
                    "seen_ns": 9 * SECOND, "key": key, "value": json.dumps(value)}}
        for offset, (key, value) in enumerate(results)]


def record(outputs, settings, kind, header):
    entries = [
        {"schema": "wavetank.record/1", "header": {
            "scenario": SCENARIO + settings + "\n", "path": "prices.yaml", "seed": "1", "began_unix_ms": BEGAN_MS,
            "inputs": ["offers"], "nodes": [{"name": f"{role}-1", "role": role}
                                            for role in ("broker", "controller", "worker", "client", "console")],
            **header}},
        {"faults": {"ledger": [{"id": "crash", "kind": "kill", "started": True, "ended": True, "touched": 1,
                                "what": "worker-1", "first_effect_ns": 2 * SECOND, "start_ns": 2 * SECOND,
                                "end_ns": 3 * SECOND}]}}]
    for offset in range(len(OFFERS)):
        at = offset * SECOND // 3
        entries.append({"input": {"topic": "offers", "due_ns": at, "sent_ns": at, "acknowledged_ns": at,
                                  "partition": 0, "offset": offset}})
    entries += stream("offers", "input", 0, [(offer["product"], offer) for offer in OFFERS])
    for name, (*references, own) in outputs.items():
        for number, results in ((1, references[0]), (2, references[-1]), (0, own)):
            entries += stream(name, kind, number, results)
    return [*entries, {"ending": {"input_ended_ns": 8 * SECOND, "healed_ns": 8 * SECOND, "caught_up_ns": 9 * SECOND,
                                  "ended_ns": 12 * SECOND}}]


class RecordCase(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def report(self, code, entries, *options):
        """Returns the run of the JSON results."""
        (self.folder / "run.jsonl").write_text("".join(json.dumps(entry) + "\n" for entry in entries))
        done = subprocess.run([Path(sys.argv[1]).resolve(), "report", "run.jsonl", "--fail-on-verdict", "--json",
                               "run.json", *options], cwd=self.folder, text=True, capture_output=True, check=False)
        self.text = " ".join((done.stdout + done.stderr).split())
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return {} if code == INVALID else json.loads((self.folder / "run.json").read_text())["runs"][0]

    def judge(self, code, *runs, output="", settings="", kind="topic", header=None, **further):
        """`runs` are the results of one or two runs without faults, and then those under the fault."""
        settings += f"\noutputs: {{prices: {{{output}}}}}" if output else ""
        return self.report(code, record({"prices": runs, **further}, settings, kind, header or {}))
