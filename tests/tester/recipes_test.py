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


def power_failures(node):
    """A disk may keep what was not synced, so there are several."""
    return [f"{{at: {at}, power_off: {node}, restart_after: 200ms}}" for at in ("2500ms", "5500ms", "8500ms")]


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

    def assert_control(self, scenario, service, losing, keeping, *faults):
        """With the first setting the product must lose acknowledged data, and with the second it must not."""
        self.assert_damage(self.last_run(1, scenario, *faults, settings=[f"services.{service}.{losing}"]), "lost")
        self.assert_survives(scenario, *faults, settings=[f"services.{service}.{keeping}"])

    def test_each_recipe_has_a_control(self):
        for recipe in (EXAMPLES.parents[1] / "tester/recipes").iterdir():
            self.assertIn(f"test_the_control_of_{recipe.stem}", dir(self))

    def test_the_control_of_redis(self):
        scenario = self.store({"use": "redis"}, ["redis-cli", "-e", "-h", "db", "-x", "SADD", "orders"])
        self.assert_control(scenario, "db", "properties=[appendonly=no]",
                            "properties=[appendonly=yes, appendfsync=always]", *power_failures("db"))

    def test_redis_is_read_in_every_database_with_binary_values_and_gets_a_backslash(self):
        write = ["sh", "-c", "gzip -n | redis-cli -e -h db -n 3 -x RPUSH orders"]
        scenario = self.store({"use": "redis", "properties": [r"masteruser=shop\c", "appendonly=yes"]}, write)
        self.assert_survives(scenario, kill("workers"))

    def postgresql(self, **service):
        psql = "psql -X -h db -p 5000 -U postgres -c"
        write = f"PGCLIENTENCODING=UTF8 {psql} \"INSERT INTO orders VALUES ('$(cat)'::json->>'id', 'Łódź')\""
        return self.store({"use": "postgresql", "port": 5000, **service}, ["sh", "-c", write],
                          ["sh", "-c", f"{psql} 'CREATE TABLE orders (id text, city varchar(4))' -c CHECKPOINT"])

    def test_the_control_of_postgresql(self):
        self.assert_control(self.postgresql(), "db", "properties=[synchronous_commit=off, wal_writer_delay=10s]",
                            "properties=[synchronous_commit=on]", *power_failures("db"))

    def test_postgresql_is_ready_without_its_log_and_stores_utf8_under_any_locale(self):
        self.assert_survives(self.postgresql(properties=["logging_collector=on"], env=["LC_ALL=POSIX"]), kill("db"))

    def test_the_control_of_mariadb(self):
        client = "mariadb --no-defaults --default-character-set=utf8mb4 -h db test -e"
        write = f"{client} \"INSERT INTO orders VALUES (JSON_VALUE('$(cat)', '$.id'), 'Łódź')\""
        scenario = self.store({"use": "mariadb"}, ["sh", "-c", write],
                              ["sh", "-c", f"{client} 'CREATE TABLE orders (id text, city text)'"])
        self.assert_control(scenario, "db",
                            "properties=[innodb_flush_log_at_trx_commit=0, innodb_flush_log_at_timeout=10]",
                            "properties=[innodb_flush_log_at_trx_commit=1]", *power_failures("db"))

    def test_mariadb_takes_procedures_users_and_grants_and_is_ready_without_its_log(self):
        (self.folder / "schema.sql").write_text(
            "CREATE TABLE orders (id text);\n"
            "CREATE PROCEDURE place(record text) INSERT INTO orders VALUES (JSON_VALUE(record, '$.id'));\n"
            "CREATE USER shop IDENTIFIED BY 'made-up';\nGRANT ALL ON test.* TO shop;\n")
        write = "mariadb --no-defaults -h db -u shop -pmade-up test -e \"CALL place('$(cat)')\""
        self.assert_survives(self.store({"use": "mariadb", "properties": ["log_error=/dev/null"]}, ["sh", "-c", write],
                                        ["sh", "-c", "mariadb --no-defaults -h db test <schema.sql"]), kill("db"))

    def nats(self, count):
        (self.folder / "request.py").write_text(NATS_REQUEST)
        request = ["/usr/bin/python3", "-IS", "request.py"]
        stream = json.dumps({"name": "orders", "subjects": ["orders"], "num_replicas": count})
        return self.store({"use": "nats", "count": count}, [*request, "orders"],
                          [*request, "$JS.API.STREAM.CREATE.orders", stream])

    def test_the_control_of_nats(self):
        self.assert_control(self.nats(1), "db", "properties=[jetstream.sync_interval=2m]",
                            "properties=[jetstream.sync_interval=always]", *power_failures("db"))

    def test_a_cluster_of_nats_serves_once_it_is_ready_and_survives_a_kill_of_all_members(self):
        self.assert_survives(self.nats(3), kill("db"))

    def example(self, name, service):
        """The corrected example on a single server."""
        (self.folder / "single.yaml").write_text(
            f"extends: {EXAMPLES / name / 'fixed.yaml'}\nname: single\nservices: {{{service}: {{count: 1}}}}\n")
        return "single.yaml"

    def test_the_control_of_zookeeper(self):
        self.assert_control(self.example("zookeeper", "zk"), "zk", "properties=[forceSync=no]",
                            "properties=[forceSync=yes]", *power_failures("zk"))

    def test_the_control_of_pulsar(self):
        """The consumer is down, because a paused one would still find the lost messages in its socket."""
        self.assert_control(self.example("pulsar", "pulsar"), "pulsar", "properties=[journalWriteData=false]",
                            "properties=[journalWriteData=true]", "{at: 0s, kill: billing, restart_after: 5s}",
                            kill("pulsar"))

    def test_the_control_of_rabbitmq(self):
        setting = "env=[RABBITMQ_SERVER_START_ARGS=-ra wal_sync_method %s]"
        self.assert_control(self.example("rabbitmq", "rabbit"), "rabbit", setting % "none", setting % "datasync",
                            "{at: 0s, pause: ship, for: 5s}", power_failures("rabbit")[0])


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
        # The pause outlasts ZooKeeper's session and the workers' heartbeats, and the input outlasts the pause.
        self.last_run(0, EXAMPLES / "storm/fixed.yaml", fault, "{at: 6s, pause: workers, for: 33s}",
                      settings=["inputs.orders.rate=1/s"])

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
