#!/usr/bin/env python3
"""A Kubernetes resource is read only in an API version that is known. Usage: api_versions_test.py BINARY CATALOGUE."""

import sys
import unittest

from importing import Importing

NUMBERS = ["workload.rate=20/s", "job.state=1MB"]
CLIENT = "group.id=orders\nsession.timeout.ms=12000\n"
PODS = "{replicas: 4, template: {spec: {containers: [{name: app}]}}}"
APACHE_SPARK = "{applicationTolerations: {instanceConfig: {initExecutors: 4}}}"
FLINK = "{flinkConfiguration: {execution.checkpointing.interval: 10s}, job: {parallelism: 4}}"


def document(version, kind, spec="{}", name="app"):
    return f"apiVersion: {version}\nkind: {kind}\nmetadata: {{name: {name}}}\nspec: {spec}\n"


class ApiVersions(Importing):
    def test_each_interpreted_kind_is_refused_in_an_unknown_version(self):
        workload = document("apps/v1", "Deployment", PODS)
        for system, version, kind, others in (
            ("spark", "spark.apache.org/v1", "SparkApplication", []),
            ("flink", "flink.apache.org/v2", "FlinkDeployment", []),
            ("flink", "example.com/v1", "FlinkSessionJob", [document("flink.apache.org/v1beta1", "FlinkDeployment")]),
            ("kafka-consumer", "apps/v2", "Deployment", [CLIENT]),
            ("kafka-streams", "example.com/v1", "StatefulSet", [CLIENT]),
            ("celery", "example.com/v1", "DeploymentConfig", []),
            ("kafka-consumer", "rollouts.kruise.io/v1beta1", "Rollout", [CLIENT]),
            ("kafka-consumer", "v2", "ConfigMap", [CLIENT, workload]),
            ("kafka-consumer", "autoscaling/v9", "HorizontalPodAutoscaler", [CLIENT, workload]),
            ("kafka-consumer", "keda.sh/v9", "ScaledObject", [CLIENT, workload]),
            ("kafka-consumer", "platform.confluent.io/v1beta1", "Kafka", [CLIENT]),
            ("kafka-consumer", "kafka.strimzi.io/v9", "KafkaNodePool", [CLIENT]),
            ("kafka-consumer", "aiven.io/v1alpha1", "KafkaTopic", [CLIENT]),
        ):
            with self.subTest(kind):
                self.imported(system, ("a.yaml", "# a comment\n" + document(version, kind)), *others, code=2)
                self.assertIn(f"a.yaml:2: unknown apiVersion '{version}' of a {kind}", " ".join(self.output.split()))

    def test_an_item_of_a_list_is_checked_too(self):
        item = "{apiVersion: apps/v2, kind: Deployment, metadata: {name: app}}"
        self.imported("kafka-consumer", f"apiVersion: v1\nkind: List\nmetadata: {{}}\nitems: [{item}]\n", code=2)
        self.assertIn("unknown apiVersion 'apps/v2'", self.output)

    def test_earlier_and_compatible_versions_and_excerpts_are_read(self):
        for text in (document("extensions/v1beta1", "Deployment", PODS),
                     document("apps.kruise.io/v1beta1", "StatefulSet", PODS),
                     document("apps/v1", "Deployment", PODS).removeprefix("apiVersion: apps/v1\n")):
            self.has(self.imported("kafka-consumer", CLIENT, text), {"cluster.workers.count": "4 read"})

    def test_documents_that_the_import_does_not_read_may_have_any_version(self):
        documents = [document("example.com/v9", "Certificate"),
                     document("spark.apache.org/v1", "SparkApplication", APACHE_SPARK, "report"),
                     document("apps/v2", "Deployment", PODS, "exporter"),
                     document("flink.apache.org/v1beta1", "FlinkDeployment", FLINK)]
        self.has(self.imported("flink", "---\n".join(documents)), {"engine.checkpoint.interval": "10s read"})

    def test_a_linked_file_is_refused_when_its_version_changes(self):
        known = document("sparkoperator.k8s.io/v1beta2", "SparkApplication", "{executor: {instances: 4}}")
        self.imported("spark", ("app.yaml", known), "--link", settings=NUMBERS)
        self.wavetank("validate", "job.yaml")
        (self.folder / "app.yaml").write_text(document("spark.apache.org/v1", "SparkApplication", APACHE_SPARK))
        self.assertIn("app.yaml:1: unknown apiVersion", self.wavetank("validate", "job.yaml", code=2))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
