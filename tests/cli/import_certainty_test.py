#!/usr/bin/env python3
"""Each setting is applied, has no effect, or is asked for. Usage: import_certainty_test.py BINARY CATALOGUE."""

import json
import re
import sys
import unittest

from importing import API_VERSIONS, FILES, Importing

BATCH = "spring.kafka.consumer.max-poll-records"
PROFILES = f"{BATCH}: 10\n---\nspring.config.activate.on-profile: prod & eu\n{BATCH}: 50\n"
TABLE_JOIN = """\
Sub-topology: 0
  Source: a (topics: [shipments]) --> KSTREAM-LEFTJOIN-4
  Processor: KSTREAM-LEFTJOIN-4 (stores: [people]) --> out <-- a
  Source: b (topics: [customers]) --> KTABLE-SOURCE-3
  Sink: out (topic: enriched) <-- KSTREAM-LEFTJOIN-4
  Processor: KTABLE-SOURCE-3 (stores: [people]) --> none <-- b
"""
CLIENT_LOG = """\
10:00:00 INFO org.apache.kafka.clients.consumer.ConsumerConfig - ConsumerConfig values:
\tdefault.api.timeout.ms = 60000
\tenable.auto.commit = true
\tgroup.id = orders
\tgroup.instance.id = null
\tpartition.assignment.strategy = [class org.apache.kafka.clients.consumer.RoundRobinAssignor]
\tsasl.jaas.config = hunter2
\tsession.timeout.ms = 12000

10:00:01 INFO Started
"""


def resource(kind, name, **fields):
    return json.dumps({"apiVersion": API_VERSIONS[kind], "kind": kind, "metadata": {"name": name}, **fields}) + "\n"


def deployment(name="app", replicas=3, volumes=(), **container):
    pod = {"containers": [{"name": "main", **container}], "volumes": volumes}
    return resource("Deployment", name, spec={"replicas": replicas, "template": {"spec": pod}})


def variables(**values):
    return [{"name": name, "value": value} for name, value in values.items()]


def report(batch, took, **more):
    source = {"description": "KafkaV2[Subscribe[a]]", "endOffset": {"a": dict.fromkeys(range(12), 5)},
              "numInputRows": 500, "inputRowsPerSecond": 100}
    return json.dumps({"name": "q", "batchId": batch, "durationMs": {"triggerExecution": took}, "sources": [source],
                       **more}, indent=1)


class Selection(Importing):
    def test_a_part_of_a_name_selects_no_workload_and_each_has_its_own_files(self):
        files = [text for name, timeout in (("orders", 12000), ("consumer-exporter", 90000)) for text in (
            resource("ConfigMap", name, data={"catalog.properties": f"session.timeout.ms={timeout}\n"}),
            deployment(name, volumes=[{"name": "c", "configMap": {"name": name}}], volumeMounts=[{"name": "c"}]))]
        self.imported("kafka-consumer", *files, code=2)
        self.assertIn("--job: consumer-exporter, orders", self.output)
        self.has(self.imported("kafka-consumer", *files, "--job=orders"), {"consumer.session_timeout": "12s read"})

    def test_a_profile_that_matters_is_asked_for_and_a_link_keeps_the_answer(self):
        self.imported("kafka-consumer", PROFILES, code=2)
        self.assertIn("--profile: default, eu, prod", self.output)
        self.imported("kafka-consumer", PROFILES, "--profile=prod,eu", "--link", settings=["max.poll.records=1"])
        self.assertIn("overrides the value 50", self.wavetank("validate", "job.yaml"))

    def test_a_python_class_or_function_counts_only_if_it_is_used(self):
        classes = ("class Base:\n  broker_url = 'redis://'\nclass Live(Base):\n  task_acks_late = True\n"
                   "class Test(Base):\n  task_acks_late = False\n")
        self.imported("celery", classes, code=2)
        for answer in ([classes + "app.config_from_object(Live)\n"], [classes, "--profile=Live"]):
            self.has(self.imported("celery", *answer), {"celery.acks_late": "true read"})
        function = "broker_url = 'redis://'\ndef tune():\n  app.conf.worker_concurrency = 1\n"
        self.imported("celery", function, code=2)
        self.has(self.imported("celery", function + "tune()\n"), {"cluster.workers.concurrency": "1 read"})


class States(Importing):
    def test_a_setting_that_the_model_lacks_makes_runs_inconclusive_until_it_is_accepted(self):
        for link in ([], ["--link"]):
            self.imported("kafka-consumer", "group.id=a\nmax.block.ms=1\n", *link, settings=["workload.rate=5/s"])
            self.assertIn("accept: [max.block.ms]", " ".join(self.wavetank("run", "job.yaml", code=6).split()))
            self.wavetank("run", "job.yaml", settings=["expect.accept=max.block.ms"])

    def test_a_spelling_that_the_client_ignores_has_no_effect(self):
        self.has(self.imported("kafka-consumer", "spring.kafka.consumer.properties.session-timeout-ms=10000\n"),
                 {"consumer.session_timeout": None})
        self.assertIn("knows only session.timeout.ms", self.output)
        self.has(self.imported("kafka-streams", "group.protocol=streams\nnum.standby.replicas=1\n"),
                 {"streams.standbys": None})
        self.assertRegex(self.scenario, r"unresolved:\s+\W*group.protocol")

    def test_what_only_the_code_or_the_version_decides_is_asked_for(self):
        self.imported("kafka-consumer", "spring.kafka.consumer.group-id=a\napp.kafka.session-timeout=9000\n", code=2)
        self.assertIn("consumer.session_timeout=9s", self.output)
        self.imported("celery", "CELERY_BROKER_URL = 'amqp://'\nCELERY_ACKS_LATE = True\n", code=2)
        self.assertIn("celery.acks_late", self.output)

    def test_replicas_with_one_instance_id_are_unresolved(self):
        self.imported("kafka-consumer", "group.instance.id=one\n", deployment())
        self.assertIn("fence each other", self.scenario)

    def test_the_key_of_a_map_is_not_printed(self):
        self.imported("kafka-consumer", "spring.kafka.consumer.group-id: a\napp:\n  kafka:\n    hunter2: {timeout: 1}\n"
                      "    partners: {swordfish: a}\n")
        self.assertNotIn("swordfish", self.output + self.scenario)

    def test_a_file_is_replaced_only_if_it_is_an_unchanged_import(self):
        for _ in range(2):
            self.imported("kafka-consumer", "group.id=a\n")
        for text in (self.scenario.replace("40%", "73%"), "id\n1\n"):
            (self.folder / "job.yaml").write_text(text)
            self.imported("kafka-consumer", "group.id=a\n", code=2)
            self.assertIn("already exists", self.output)
            self.assertEqual((self.folder / "job.yaml").read_text(), text)

    def test_an_import_without_a_checksum_is_copied_before_it_is_replaced(self):
        old = {"job.yaml.bak": "# Imported from a.\nname: one\n", "job.yaml.bak2": "# Imported from a.\nname: two\n"}
        for copy, text in old.items():
            (self.folder / "job.yaml").write_text(text)
            self.imported("kafka-consumer", "group.id=a\n")
            self.assertIn(copy, self.output)
        self.imported("kafka-consumer", "group.id=a\n")
        self.assertEqual({path.name: path.read_text() for path in self.folder.glob("*.bak*")}, old)

    def test_a_binding_without_a_group_is_unresolved(self):
        self.imported("kafka-consumer", "spring.cloud.stream.bindings.bill-in-0.destination=orders\n")
        self.assertRegex(self.scenario, r"unresolved:\s+.*bill-in-0\.group \(it is not set")

    def test_spark_with_fewer_partitions_than_cores_is_as_busy_as_asked(self):
        self.imported("spark", ("spark-defaults.conf", "spark.executor.instances 3\nspark.executor.cores 4\n"),
                      settings=["workload.rate=20/s", "job.state=0B", "job.sources.events.partitions=1"])
        self.wavetank("run", "job.yaml", settings=["faults=[]", "workload.duration=1min"])


class Sources(Importing):
    def test_spring_obeys_the_container(self):
        text = f"app.batch-size: 10\n{BATCH}: ${{app.batch-size}}\nspring.kafka.consumer.enable-auto-commit: on\n"
        for container in ({"args": [f"--{BATCH}=50"]}, {"env": variables(APP_BATCH_SIZE="50")},
                          {"env": variables(JAVA_TOOL_OPTIONS=f"-D{BATCH}=50")},
                          {"env": variables(SPRING_APPLICATION_JSON=json.dumps({"app": {"batchSize": 50}}))}):
            self.has(self.imported("kafka-consumer", ("application.yml", text), deployment(**container)),
                     {"consumer.max_poll_records": "50 read", "consumer.commit": "auto read"})
        self.has(
            self.imported("kafka-consumer", ("application-prod.yml", "app: {batch-size: 1_000}\n"), "application.yml"),
            {"consumer.max_poll_records": "1000 read"},
        )

    def test_a_clients_log_wins_over_its_files(self):
        stamped = "".join(f"2026-12-28T10:00:00.1Z {line}\n" for line in CLIENT_LOG.splitlines())
        for log in (CLIENT_LOG, stamped, json.dumps({"message": CLIENT_LOG}) + "\n"):
            self.has(self.imported("kafka-consumer", log, "session.timeout.ms=99000\n"), {
                "consumer.session_timeout": "12s read", "consumer.static_membership": None,
                "consumer.partition_assignment_strategy": "round_robin read"})
            self.assertNotIn("unresolved", self.scenario)

    def test_the_actuator_is_read_unless_it_masks_the_value(self):
        def response(value):
            return json.dumps({"propertySources": [
                {"name": "systemEnvironment", "properties": {"SPRING_KAFKA_CONSUMER_MAXPOLLRECORDS": {"value": value}}},
                {"name": "file", "properties": {BATCH: {"value": 10}}}]}) + "\n"
        self.has(self.imported("kafka-consumer", response("50")), {"consumer.max_poll_records": "50 read"})
        self.imported("kafka-consumer", response("******"), code=2)

    def test_the_kafka_binder_gives_members_that_share_a_pod(self):
        text = (
            "spring.cloud.stream:\n  bindings.bill-in-0: {group: billing, consumer.concurrency: 4}\n  kafka.binder:\n"
            "    configuration.session.timeout.ms: 9000\n    transaction.transaction-id-prefix: bill-\n"
        )
        self.has(self.imported("kafka-consumer", text, deployment(replicas=2), settings=["workload.rate=20/s"]), {
            "consumer.concurrency": "4 read", "consumer.session_timeout": "9s read",
            "consumer.commit": "transaction derived", "job.sources.*.offset_reset": "earliest derived"})
        self.wavetank("run", "job.yaml")
        self.wavetank("run", "job.yaml", settings=["consumer.commit=auto", "expect.started_twice=0",
                                                   "faults=[{at: 9s, stop: {nodes: worker-1, grace: 3s}}]"])

    def test_loggers_and_listeners_do_not_configure_a_binding(self):
        text = ("spring.cloud.stream.bindings.a-in-0.group=a\nspring.kafka.listener.concurrency=4\n"
                "logging.level.org.springframework.kafka.transaction=trace\n")
        self.has(self.imported("kafka-consumer", text), {"consumer.concurrency": None})
        self.assertNotIn("unresolved", self.scenario)
        for other in ("\n", "spring.application.name: a\n"):
            self.imported("kafka-consumer", ("application.yml", other), code=2)

    def test_quarkus_runs_the_profile_prod(self):
        key = "kafka-streams.num.stream.threads"
        text = f"{key}=1\n%prod.{key}=2\n%dev.{key}=3\n"
        self.has(self.imported("kafka-streams", text), {"streams.threads": "2 read"})
        self.has(
            self.imported(
                "kafka-consumer",
                "kafka.max.poll.records=1\nmp.messaging.incoming.a.connector=smallrye-kafka\n",
                deployment(env=variables(MP_MESSAGING_INCOMING_A_MAX_POLL_RECORDS="7")),
            ),
            {"consumer.max_poll_records": "7 read", "consumer.commit": "auto derived"},
        )

    def test_operators_and_compose_are_read(self):
        self.has(self.imported("flink", "services:\n  jobmanager:\n    image: flink\n    environment:\n"
                               "      FLINK_PROPERTIES: |\n        execution.checkpointing.interval: 60s\n"),
                 {"engine.checkpoint.interval": "1min read"})
        spec = {"executor": {"instances": 5, "cores": 2}, "sparkConf": {"spark.network.timeout": "300s"}}
        self.has(
            self.imported(
                "spark", resource("SparkApplication", "q", spec=spec), settings=["workload.rate=5/s", "job.state=0B"]
            ),
            {
                "cluster.workers.count": "5 read",
                "spark.network_timeout": "5min read",
                "spark.supervise": "false derived",
            },
        )
        brokers = {"kafka": {"config": {"default.replication.factor": 3, "min.insync.replicas": 2}}}
        self.has(
            self.imported(
                "kafka-consumer",
                resource("Kafka", "k", spec=brokers),
                resource("KafkaNodePool", "p", spec={"replicas": 5, "roles": ["broker"]}),
                resource("KafkaTopic", "orders", spec={"partitions": 9}),
            ),
            {"cluster.brokers": "5 read", "cluster.min_in_sync": "2 read", "job.sources.orders.partitions": "9 read"},
        )

    def test_a_script_counts_as_it_is_at_its_insert(self):
        files = [
            (
                "flink-conf.yaml",
                "execution.checkpointing.interval: 10s\nenv.java.opts: -Da=b: c\nstate.savepoints.dir:\n",
            ),
            "attribution-plan.txt",
        ]
        script, key = (FILES / "job.sql").read_text(), "'execution.checkpointing.interval'"
        self.has(self.imported("flink", *files, f"SET {key} = '1s';\nRESET {key};\n{script}\nSET {key} = '2s';\n"),
                 {"engine.checkpoint.interval": "10s read"})
        self.imported("flink", *files, script.replace("'exactly-once'", "'${GUARANTEE}'"), code=2)
        self.assertIn("job.sinks.campaign_stats.mode", self.output)

    def test_a_worker_gets_only_its_own_options_and_a_timeout_of_a_week(self):
        text = ("broker_url = 'redis://'\nworker_concurrency = 7\n"
                "broker_transport_options = {'visibility_timeout': 604800}\n")
        table = self.imported("celery", text, deployment(command=["sh", "-c", "celery worker 2>&1 | head -c 100"]))
        self.has(table, {"cluster.workers.concurrency": "7 read", "celery.broker.visibility_timeout": "7d read"})

    def test_a_standalone_master_hands_out_cores(self):
        text = "spark.master spark://m\nspark.executor.instances 2\nspark.executor.cores 4\nspark.cores.max 40\n"
        self.has(self.imported("spark", text, settings=["workload.rate=5/s", "job.state=0B"]),
                 {"cluster.workers.count": "10 derived"})


class Shape(Importing):
    def test_a_join_with_a_table_stays_a_join(self):
        self.imported("kafka-streams", TABLE_JOIN)
        self.assertEqual(re.findall(r"(?m)^    simulated as (.*)", self.output),
                         ["source shipments", "source customers", "temporal_join table_join", "sink enriched"])

    def test_a_batch_time_is_met_or_reported_also_from_a_log_that_is_cut_off(self):
        log = f'INFO {{"unclosed\nINFO {report(1, 5000)}\nINFO {report(2, 5000)}\nINFO {report(3, 5000)[:150]}\n'
        self.imported("spark", "".join(f"2026-12-28T10:00:00.1Z {line}\n" for line in log.splitlines()))
        for settings, missed in (([], False), (["spark.batch_overhead=100ms"], True)):
            self.wavetank("run", "job.yaml", "--json", "run.json", settings=settings)
            self.assertEqual("a batch of the real query takes 5" in (self.folder / "run.json").read_text(), missed)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
