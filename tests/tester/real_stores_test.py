#!/usr/bin/env python3
"""Stores, the schema registry, TLS and SASL, with real servers and clients.

Usage: real_stores_test.py PROGRAM [TEST…]; `./dev real --applications` runs it.
"""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.path.abspath(sys.argv[1])
ROOT = Path(__file__).resolve().parents[2]
KILL = "faults=[{on: {message: OffsetCommitResponse, to: workers, nth: 20}, kill: here, restart_after: 1s}]"
OWN_REGISTRY = """
import http.server, json, random
own = random.randrange(100, 9999)
schemas = {"/schemas/ids/7": open("sale.avsc").read()}
class Handler(http.server.BaseHTTPRequestHandler):
    def send(self, status, **reply):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(reply).encode())
    def do_GET(self):
        schema = schemas.get(self.path.split("?")[0])
        self.send(200, schema=schema) if schema else self.send(404, error_code=40403, message="")
    def do_POST(self):
        schemas[f"/schemas/ids/{own}"] = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["schema"]
        self.send(200, id=own)
http.server.HTTPServer(("127.0.0.1", 8081), Handler).serve_forever()
"""


class Stores(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def wavetank(self, code, example, *settings, options=()):
        words = [word for one in settings for word in ("--set", one)] + list(options)
        done = subprocess.run([PROGRAM, "test", ROOT / "examples/real" / example / "scenario.yaml", *words],
                              cwd=self.folder, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split())

    def test_each_store_of_the_example_shows_a_lost_order(self):
        restarts = "".join(f", {{at: 5s, kill: {name}, restart_after: 1s}}" for name in ("mariadb", "mongodb", "redis"))
        text = self.wavetank(1, "stores", "workers.command=[python3, archive.py, --commit-first]",
                             KILL[:-1] + restarts + "]")
        for output in ("table", "collection", "hashes", "log"):
            self.assertRegex(text, rf"{output}: 100 results expected, \d+ (lost|missing after)")

    def test_the_windowed_job_passes(self):
        self.wavetank(0, "avro-windows", options=["--quick"])

    def test_the_search_finds_windows_that_are_not_restored(self):
        text = self.wavetank(1, "avro-windows", "workers.command=[python3, revenue.py, --no-restore]",
                             options=["--quick", "--shrink=0s"])
        self.assertIn("total differs", text)

    def test_an_own_registry_may_change_its_ids_and_a_failed_command_is_no_empty_table(self):
        (self.folder / "registry.py").write_text(OWN_REGISTRY)
        sale = b"\0\0\0\0\7\x0es-00001\x08oslo\x08\x80\x80\x80\x80\x80\x64".decode("latin-1")
        record = {"topic": "sales", "partition": 0, "offset": 0, "payload": sale}
        (self.folder / "dump").write_text(json.dumps(record, ensure_ascii=False), encoding="latin-1")
        text = self.wavetank(6, "avro-windows", KILL, "inputs.sales.records=90",
                             f"inputs.sales.file={self.folder}/dump",
                             f"services.registry.command=[python3, {self.folder}/registry.py]",
                             "outputs={code: {command: ['false']}, pipe: {command: [sh, -c, 'cat absent | sort']}}")
        self.assertIn("revenue: 90 results", text)
        self.assertNotIn("revenue cannot be judged", text)
        self.assertIn("could not be read: `false` exited with code 1", text)
        self.assertIn("could not be read: `sh` printed no rows, but a message", text)

    def test_a_client_that_wants_tls_or_sasl_is_told_what_to_override(self):
        for protocol, word in (("SSL", "TLS"), ("SASL_PLAINTEXT", "SASL")):
            settings = {"bootstrap.servers": "localhost:9092", "security.protocol": protocol,
                        "sasl.mechanism": "PLAIN", "sasl.username": "shop", "sasl.password": "example"}
            client = self.folder / "client.py"
            client.write_text(f"import confluent_kafka\nconfluent_kafka.Producer({settings}).list_topics()\n")
            self.assertRegex(self.wavetank(2, "avro-windows", f"workers.command=[python3, {client}]", options=["-j1"]),
                             f"worker-1 connects to Kafka with {word}.*security.protocol=PLAINTEXT")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
