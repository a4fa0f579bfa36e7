#!/usr/bin/env python3
"""The built-in recipes on their real products, and the examples of other systems than Kafka, in virtual time.

Usage: recipes_test.py PROGRAM [TEST…]; `./dev real --recipes` runs it, and `./dev real --short` its test of Redis.
"""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.path.abspath(sys.argv[1])
EXAMPLES = Path(__file__).resolve().parents[2] / "examples/real"
IDLE = {"command": ["sh", "-c", "echo idle; exec sleep infinity"], "ready": "idle"}
NATS_REQUEST = """
import json, socket, sys
server = socket.create_connection(("db", 4222), timeout=2)
body = sys.argv[2] if sys.argv[2:] else input()
server.sendall(f'CONNECT {{}}\\r\\nSUB reply 1\\r\\nPUB {sys.argv[1]} reply {len(body)}\\r\\n{body}\\r\\n'.encode())
sys.exit(json.loads(next(line for line in server.makefile() if line.startswith("{"))).get("error"))
"""


def kill(node, at="3s"):
    return f"{{at: {at}, kill: {node}, restart_after: 1s}}"


class RealTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def last_run(self, code, scenario, *faults, settings=()):
        done = subprocess.run(
            [PROGRAM, "test", scenario, "--deterministic", "-j1", "--json", "run.json", "--failures", "",
             f"--set=faults=[{', '.join(faults)}]", *(f"--set={each}" for each in settings)],
            cwd=self.folder, text=True, capture_output=True, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return json.loads((self.folder / "run.json").read_text())["runs"][-1]

    def assert_damage(self, run, kind):
        """Only this kind of damage, in a run that replays exactly."""
        kinds = {each for each in ("lost", "doubled") if any(finding.get(each) for finding in run["findings"])}
        self.assertEqual(kinds, {kind})
        self.assertTrue(run["real"]["exact"])


class Recipes(RealTest):
    def store(self, service, write, setup=None):
        """A scenario that writes 20 orders with the command `write`, and reads them through the recipe."""
        scenario = {
            "version": 1, "name": "store", "system": "application", "kafka": {"enabled": False},
            "services": {"db": service}, "workers": IDLE, "expect": {"converge_within": "10s"},
            "inputs": {"orders": {"file": str(EXAMPLES / "celery/orders.jsonl"), "records": 20, "unique": "id",
                                  "rate": "1/s", "command": write}},
            "outputs": {"orders": {"service": "db"}}}
        if setup:
            scenario["setup"] = {"command": setup}
        (self.folder / "store.yaml").write_text(json.dumps(scenario))
        return "store.yaml"

    def assert_survives(self, scenario, *faults, settings=()):
        """Two orders come before the kill, and those during the outage are refused."""
        self.assertGreater(self.last_run(0, scenario, *faults, settings=settings)["counts"]["output_records"], 10)

    def test_redis_loses_writes_in_a_kill_unless_a_property_turns_its_log_on(self):
        scenario = self.store({"use": "redis"}, ["redis-cli", "-e", "-h", "db", "-x", "SADD", "orders"])
        self.assert_damage(self.last_run(1, scenario, kill("db")), "lost")
        self.assert_survives(scenario, kill("db"), settings=["services.db.properties=[appendonly=yes]"])

    def test_postgresql_survives_a_kill_on_another_port(self):
        psql = "psql -X -h db -p 5000 -U postgres -c"
        write = f"{psql} \"INSERT INTO orders SELECT * FROM json_populate_record(null::orders, '$(cat)')\""
        self.assert_survives(self.store({"use": "postgresql", "port": 5000}, ["sh", "-c", write],
                                        ["sh", "-c", f"{psql} 'CREATE TABLE orders (id text, cents int)'"]), kill("db"))

    def test_mariadb_survives_a_kill(self):
        client = "mariadb --no-defaults -h db test -e"
        write = f"{client} \"INSERT INTO orders VALUES (JSON_VALUE('$(cat)', '$.id'))\""
        self.assert_survives(self.store({"use": "mariadb"}, ["sh", "-c", write],
                                        ["sh", "-c", f"{client} 'CREATE TABLE orders (id text)'"]), kill("db"))

    def test_a_cluster_of_nats_survives_a_kill_of_all_members(self):
        (self.folder / "request.py").write_text(NATS_REQUEST)
        stream = json.dumps({"name": "orders", "subjects": ["orders"], "num_replicas": 3})
        create = f"until /usr/bin/python3 -IS request.py '$JS.API.STREAM.CREATE.orders' '{stream}'; do sleep 1; done"
        publish = ["/usr/bin/python3", "-IS", "request.py", "orders"]
        self.assert_survives(self.store({"use": "nats", "count": 3}, publish, ["sh", "-c", create]), kill("db"))


class Examples(RealTest):
    """Each mistake fails under one fault. Its fix passes that fault, and then a kill of its service."""

    def test_celery(self):
        fault = "{on: {message: service.deliver, to: tasks, nth: 10, after: 100ms}, kill: here, restart_after: 1s}"
        self.assert_damage(self.last_run(1, EXAMPLES / "celery/scenario.yaml", fault), "lost")
        self.last_run(0, EXAMPLES / "celery/fixed.yaml", fault, kill("rabbit", "5s"))

    def test_rabbitmq(self):
        fault = "{at: 2s, drop: {link: api -> rabbit, type: service.write, nth: 1}, for: 1s}"
        self.assert_damage(self.last_run(1, EXAMPLES / "rabbitmq/scenario.yaml", fault), "lost")
        self.last_run(0, EXAMPLES / "rabbitmq/fixed.yaml", fault, kill("rabbit-1", "4s"))

    def test_pulsar(self):
        fault = "{on: {message: service.acknowledge, by: billing, nth: 5, after: 10ms}, kill: here, restart_after: 1s}"
        self.assert_damage(self.last_run(1, EXAMPLES / "pulsar/scenario.yaml", fault), "lost")
        self.last_run(0, EXAMPLES / "pulsar/fixed.yaml", fault, kill("pulsar", "4s"))

    def test_storm(self):
        fault = "{at: 3s, stop: shipping, restart_after: 1s}"
        self.assert_damage(self.last_run(1, EXAMPLES / "storm/scenario.yaml", fault), "lost")
        self.last_run(0, EXAMPLES / "storm/fixed.yaml", fault)

    def test_spark(self):
        fault = "{on: {message: service.committed, to: workers, nth: 2}, kill: here, restart_after: 1s}"
        self.assert_damage(self.last_run(1, EXAMPLES / "spark/foreach-batch.yaml", fault), "doubled")
        self.last_run(0, EXAMPLES / "spark/foreach-batch-fixed.yaml", fault)

    def test_zookeeper(self):
        fault = "{at: 2s, drop: {link: zk -> workers, type: service.reply, nth: 1}, for: 1s}"
        self.assert_damage(self.last_run(1, EXAMPLES / "zookeeper/scenario.yaml", fault), "doubled")
        self.last_run(0, EXAMPLES / "zookeeper/fixed.yaml", fault, kill("zk", "5s"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[2:])
