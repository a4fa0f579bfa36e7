#!/usr/bin/env python3
"""Real programs print all their secrets, and nothing that Wavetank writes has one. Usage: secrets_test.py BINARY …."""

import gzip
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from services_test import BINARY, HAS_NAMESPACES

SCENARIO = """version: 1
name: shop
system: application
time: virtual
kafka: {enabled: false}
settle: 500ms
expect: {converge_within: 5s}
services:
  queue: {use: own.yaml, properties: [pepper=planted01property], env: [LICENSE=planted02variable]}
setup:
  command: [sh, log.sh, redis-cli, ACL, SETUSER, shop, "on", ">planted03acl"]
  env: [SETTINGS=shop.properties]
programs:
  api: {command: [python3, -S, queue_app.py, api, queue], port: 8080}
  ship:
    command: [sh, -c, 'sh log.sh "$@"; exec python3 -S queue_app.py worker acknowledge-early', ship,
              "nats://planted04token@nats:4222", "amqp://shop:planted05url@rabbit/", --api-key, planted06option]
    env: [PEPPER=planted07variable]
    ready: subscribed
inputs:
  orders:
    file: orders.jsonl
    rate: 6/s
    http: "http://api:8080/orders?pepper=planted08parameter"
    headers: ["X-Pepper: planted09header"]
outputs:
  shipped: {service: queue, query: ship-1.jsonl, env: [READER=planted10reader]}
faults:
  - {on: {message: service.acknowledge, by: ship, nth: 4, after: 10ms}, kill: here, restart_after: 200ms}
"""
RECIPE = """programs: [sh]
debian: [dash]
conda_forge: [dash]
port: 7000
properties: [masterauth=planted11recipe]
start: |
  export ADMIN_PASSWORD=planted12start; sh log.sh "$@"
  exec python3 -S queue_app.py queue
read: cat "$WAVETANK_SHARED/$1"
"""
FILES = {"shop.yaml": SCENARIO, "own.yaml": RECIPE, "shop.properties": "partner.code=planted13file\n",
         "log.sh": 'DB_PASSWORD=planted14script\necho "arguments: $* $DB_PASSWORD"; env; cat shop.properties\n',
         "orders.jsonl": "".join(f'{{"id":"o-{n}","amount":7}}\n' for n in range(1, 13))}


def planted_in(folder):
    found = set()
    for file in (each for each in folder.rglob("*") if each.is_file()):
        data = gzip.decompress(file.read_bytes()) if file.suffix == ".gz" else file.read_bytes()
        found |= {(file.name, secret.decode()) for secret in re.findall(rb"planted\d+", data)}
    return found


@unittest.skipUnless(HAS_NAMESPACES, "needs user namespaces and iproute2")
class SecretsTest(unittest.TestCase):
    def test_no_file_and_no_line_has_a_secret_and_the_reproducer_still_fails(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        out = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copy(Path(__file__).with_name("queue_app.py"), folder)
        for name, text in FILES.items():
            (folder / name).write_text(text)

        def wavetank(*words):
            done = subprocess.run([BINARY, *words], cwd=folder, text=True, capture_output=True, check=False,
                                  env=os.environ | {"GITHUB_STEP_SUMMARY": str(out / "summary.md")})
            self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
            (out / f"{words[0]}.txt").write_text(done.stdout + done.stderr)
            return done.stdout

        wavetank("test", "shop.yaml", "--verbose", "--timeline", "--format=github", f"--failures={out}",
                 f"--reference={out}/kept.gz", *(f"--{kind}={out}/run.{kind}" for kind in ("json", "html", "junit")))
        self.assertIn("arguments: nats://(hidden)@nats", wavetank("replay", *out.glob("*.yaml")))
        self.assertGreaterEqual(len(list(out.iterdir())), 10)
        self.assertEqual(planted_in(out), set())


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
