#!/usr/bin/env python3
"""A remedy answers the failed check, and its lines, pasted into the linked files, have the effect of its `--set` form.

Usage: remedy_effects_test.py BINARY CATALOGUE [TEST...]. pasted_lines.cc compares the lines of every key without a run.
"""

import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = str(Path(sys.argv[1]).resolve())
SOURCES = Path(__file__).resolve().parents[2] / "engine"

FLINK_DEPLOYMENT = """apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: job}
spec:
  flinkVersion: v1_20
  job: {parallelism: 2, upgradeMode: last-state}
  flinkConfiguration:
    execution.checkpointing.interval: 20s
    execution.checkpointing.dir: s3://bucket/checkpoints
"""
FLINK_OPTION = "    {}\n".format
STATEFUL_SET = """apiVersion: apps/v1
kind: StatefulSet
metadata: {name: job}
spec:
  replicas: 2
  template: {spec: {terminationGracePeriodSeconds: 2, containers: [{name: job}]}}
"""
STREAMS = "application.id=job\ncommit.interval.ms=10000\n"
SPRING = "spring.kafka.consumer.group-id=job\n"
DJANGO = "CELERY_BROKER_URL = 'redis://host'\nCELERY_BROKER_TRANSPORT_OPTIONS = {'visibility_timeout': 10}\n"
COPY = """job:
  sources: {events: {partitions: 2}}
  sinks: {out: {from: events}}
workload: {rate: 5/s, duration: 90s}
"""
SUMS = """scale: auto
job:
  state: 400MB
  busy: 50%
  sources: {events: {partitions: 2}}
  operators: {sums: {from: events, running_aggregate: {aggregate: sum}}}
  sinks: {out: {from: sums}}
workload: {rate: 2/s, keys: {count: 1M}, duration: 150s}
"""
WINDOWS = """job:
  sources: {events: {partitions: 2, out_of_order: 0s}}
  operators: {sums: {from: events, window: {tumbling: 2s}}}
  sinks: {out: {from: sums}}
workload: {rate: 20/s, duration: 30s, out_of_order: 5s}
"""
SLOW_STORE = "cluster: {object_store: {per_client: 10MB/s}}\n"
TASKS = """cluster: {workers: {concurrency: 4}}
workload: {rate: 20/min, duration: 2min}
celery: {task: {duration: 15s}}
"""
CRASH = "faults: [{at: 35s, kill: worker-1, restart_after: 30s}]\n"
QUICK_CRASH = CRASH.replace("30s", "5s")
DEPLOY = "faults: [{at: 35s, rolling_deploy: {nodes: workers, downtime: 5s}}]\n"
PLAIN_SINK = COPY.replace("{from: events}", "{from: events, mode: plain}")
EXACTLY_ONCE = "expect: {guarantee: exactly_once}\n"


def flink(*options):
    return "flink", {"deployment.yaml": FLINK_DEPLOYMENT + "".join(map(FLINK_OPTION, options))}


def streams(more=""):
    return "kafka-streams", {"streams.properties": STREAMS + more, "pods.yaml": STATEFUL_SET}


def consumer(more=""):
    return "kafka-consumer", {"application.properties": SPRING + more, "pods.yaml": STATEFUL_SET}


def spark(more=""):
    return "spark", {"spark-defaults.conf": "spark.executor.instances 2\nspark.sql.shuffle.partitions 2\n" + more}


def celery(more=""):
    return "celery", {"settings.py": DJANGO + more, "pods.yaml": STATEFUL_SET}


# Together, these jobs must get every remedy that the source of the systems has.
JOBS = [
    (flink("restart-strategy.type: fixed-delay", "restart-strategy.fixed-delay.attempts: '2147483647'",
           "restart-strategy.fixed-delay.delay: 10s"), SUMS + SLOW_STORE + CRASH),
    (flink("execution.checkpointing.min-pause: 1min"), COPY + CRASH.replace("35s", "55s")),
    (flink("high-availability: zookeeper"), COPY + "faults: [{at: 25s, kill: coordinator-1, restart_after: 5s}]\n"),
    (flink(), COPY + "faults: [{at: 25s, kill: coordinator-1, restart_after: 5s}]\n"),
    (flink("execution.checkpointing.mode: AT_LEAST_ONCE"), PLAIN_SINK + CRASH + EXACTLY_ONCE),
    (flink("restart-strategy.type: none"), COPY + CRASH),
    (flink(), WINDOWS),
    (flink("state.backend.type: rocksdb"), SUMS + SLOW_STORE + "expect: {latency: 30s}\n"),
    (flink(), COPY.replace("5/s, duration: 90s", "200/s, duration: 70s").replace(
        "  sinks: {out: {from: events}}",
        "  operators: {slow: {from: events, map: {cost: 8ms}, parallelism: 1}}\n  sinks: {out: {from: slow}}")),
    (streams(), SUMS + "faults: [{at: 35s, replace: worker-1, restart_after: 5s}]\n"),
    (streams("processing.guarantee=exactly_once_v2\ncommit.interval.ms=1000\ngroup.instance.id=${HOSTNAME}\n"),
     SUMS + QUICK_CRASH),
    (streams(), COPY + DEPLOY),
    (streams(), COPY + CRASH + EXACTLY_ONCE),
    (consumer(), COPY + QUICK_CRASH),
    (consumer("spring.kafka.consumer.enable-auto-commit=true\nspring.kafka.producer.acks=1\n"),
     COPY + CRASH + EXACTLY_ONCE),
    (spark(), COPY.replace("90s", "4min") + "spark: {trigger: 10s}\n"
     "faults: [{at: 35s, power_off: worker-1, restart_after: 3min}]\n"),
    (celery(), TASKS + DEPLOY),
    (("celery", {"settings.py": DJANGO.replace("10", "900") + "CELERY_TASK_ACKS_LATE = True\n"}), TASKS + QUICK_CRASH),
]
# Storm has no linked files, and an application's files have no settings of its topics. answer_test.py and
# earned_pass_test.py cover these remedies.
WITHOUT_FILES = {"fewer-pending-tuples", "smaller-segments"}
# remedy_ranking_test.py applies these to a FlinkDeployment.
IN_MANIFEST = {"lower-maximum-delay", "tolerate-failed-checkpoints", "standby-coordinator", "earlier-eviction",
               "native-mode", "stateful-upgrade", "last-state-upgrade", "savepoint-upgrade", "restart-failed-job",
               "unlimited-attempts"}
# The lines that change nothing in a linked file, because they are for the job's code.
CODE = re.compile(r"writeStream\.|readStream\.|@app\.task")


def ids_in_source():
    """A timer's remedy is "halve-" or "lower-", and its key."""
    fields = re.findall(r"\.id = ([^\n]*)", "".join(path.read_text() for path in SOURCES.rglob("*.cc")
                                                     if re.search("Remedy(List|Context)", path.read_text())))
    constants = dict(re.findall(r'(k\w+Remedy) = ("[^"]+")', (SOURCES.parent / "harness/remedies.h").read_text()))
    fields = [re.sub(r"k\w+Remedy", lambda name: constants[name[0]], field) for field in fields]
    return {name for field in fields for name in re.findall(r'"([a-z-]+)(?:\{\})?"', field)}


def with_lines(files, lines):
    """Lines go to the end of the first file, and a pod's field replaces its value."""
    files = dict(files)
    first = next(iter(files))
    for line in lines:
        if field := re.fullmatch(r"# Pod: (\w+): (\d+)", line):
            files["pods.yaml"] = re.sub(rf"{field[1]}: \d+", f"{field[1]}: {field[2]}", files["pods.yaml"])
        elif key := re.fullmatch(r"# Remove (\S+)\.", line):
            files[first] = re.sub(rf"(?m)^.*{re.escape(key[1])}=.*\n", "", files[first])
        elif not line.startswith("#") and not CODE.match(line):
            files[first] += FLINK_OPTION(line) if first == "deployment.yaml" else line + "\n"
    return files


def violated(run):
    return [finding["invariant"] for finding in run["findings"] if finding["verdict"] == "violated"]


def ids(run):
    return [remedy["id"] for remedy in run["remedies"]]


def recovery(run):
    return max(episode["total_ns"] for episode in run["episodes"])


class Linked(unittest.TestCase):
    def simulate(self, real, job, *settings, options=()):
        system, files = real
        with tempfile.TemporaryDirectory() as name:
            folder = Path(name)
            head = f"version: 2\nassume: idle\nname: job\nsystem: {system}\n"
            scenario = f"{head}settings_from: [{', '.join(files)}]\n{job}"
            for file, text in {**files, "job.yaml": scenario}.items():
                (folder / file).write_text(text)
            command = [BINARY, "run", "job.yaml", "--seed=1", "-j1", "--no-margins", "--failures", "", "--json=r.json",
                       *options, *(f"--set={setting}" for setting in settings)]
            done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
            self.assertIn(done.returncode, (0, 1, 6), done.stdout + done.stderr)
            return json.loads((folder / "r.json").read_text())["runs"][0]


class Pasting(Linked):
    def digest(self, real, job, *settings):
        return self.simulate(real, job, *settings, options=["--no-remedies"])["digest"]

    def test_every_remedy_has_the_same_run_when_it_is_pasted_as_when_it_is_set(self):
        seen = set()
        for (system, files), job in JOBS:
            before = self.simulate((system, files), job, options=["--remedies"])
            for remedy in before["remedies"]:
                seen.add(re.sub(r"^(halve-|lower-(?=\w+\.)).*", r"\1", remedy["id"]))
                with self.subTest(system=system, remedy=remedy["id"], lines=remedy["configuration"]):
                    self.assertNotIn("invalid", remedy["trial"]["error"])
                    pasted = with_lines(files, remedy["configuration"])
                    if pasted == files:
                        continue
                    # The job and what its code does are the scenario's own, and no file can change them.
                    own = [one for one in remedy["settings"]
                           if re.match(r"job\.sinks\.|consumer\.await_sends|streams\.leave_on_close", one)]
                    self.assertEqual(self.digest((system, pasted), job, *own),
                                     self.digest((system, files), job, *remedy["settings"]))
        self.assertEqual(seen - IN_MANIFEST - {"combined"}, ids_in_source() - WITHOUT_FILES - IN_MANIFEST)

    def test_a_spare_task_manager_is_spare_also_where_replicas_set_the_parallelism(self):
        files = {"deployment.yaml": FLINK_DEPLOYMENT.replace("  job:", "  taskManager: {replicas: 2}\n  job:")}
        job = COPY + "faults: [{at: 25s, kill: owner-of(events/1), restart_after: 50s}]\n"
        before = self.simulate(("flink", files), job)
        remedy = before["remedies"][0]
        self.assertEqual(remedy["configuration"], ['slotmanager.redundant-taskmanager-num: "1"'])
        pasted = self.simulate(("flink", with_lines(files, remedy["configuration"])), job)
        self.assertLess(recovery(pasted), 0.6 * recovery(before))
        self.assertNotIn("spare-workers", ids(pasted))
        self.assertEqual(pasted["digest"], self.simulate(("flink", files), job, *remedy["settings"])["digest"])


class Answering(Linked):
    def assert_first_remedy_passes(self, real, job, check, keys):
        run = self.simulate(real, job)
        self.assertIn(check, violated(run))
        self.assertEqual([setting.split("=")[0] for setting in run["remedies"][0]["settings"]], keys)
        self.assertEqual(violated(self.simulate(real, job, *run["remedies"][0]["settings"])), [])
        return run

    def test_duplicates_get_the_setting_that_makes_the_output_exactly_once_and_nothing_else(self):
        for real, job, keys in (
            (flink(), PLAIN_SINK + CRASH, ["job.sinks.out.mode"]),
            (streams(), COPY + CRASH, ["streams.processing_guarantee"]),
            (consumer("spring.kafka.consumer.enable-auto-commit=true\nspring.kafka.producer.acks=1\n"), COPY + CRASH,
             ["consumer.commit", "kafka.acks"]),
        ):
            with self.subTest(real[0]):
                run = self.assert_first_remedy_passes(real, job + EXACTLY_ONCE, "exactly-once", keys)
                self.assertEqual(len(run["remedies"]), 1)

    def test_a_failure_that_no_remedy_answers_has_none(self):
        self.assertNotEqual(ids(self.simulate(flink(), COPY + CRASH)), [])
        run = self.simulate(flink(), COPY + CRASH + "expect: {results: 1}\n", options=["--remedies"])
        self.assertEqual((violated(run), ids(run)), (["output-size"], []))

    def test_late_records_are_answered_only_when_they_are_the_failure(self):
        self.assert_first_remedy_passes(flink(), WINDOWS + "expect: {late: 0}\n", "output-size",
                                        ["job.sources.events.out_of_order"])
        slow = self.simulate(flink(), WINDOWS.replace("30s", "90s") + CRASH + "expect: {recovery_time: {max: 20s}}\n")
        self.assertGreater(slow["accounting"]["late"], 0)
        self.assertEqual({remedy["shortens"] for remedy in slow["remedies"]}, {"recovery_time"})

    def test_checkpoints_that_cannot_be_stored_in_time_get_a_longer_timeout(self):
        job = SUMS + SLOW_STORE + CRASH + "expect: {converge_within: 5min}\n"
        run = self.assert_first_remedy_passes(flink("execution.checkpointing.timeout: 2s"), job, "convergence",
                                              ["engine.checkpoint.timeout"])
        self.assertEqual(len(run["remedies"]), 1)

    def test_a_minimum_pause_that_outlasts_the_interval_is_blamed_and_removed(self):
        real = flink("execution.checkpointing.min-pause: 4min")
        job = SUMS.replace("150s", "10min") + QUICK_CRASH.replace("35s", "200s")
        run = self.assert_first_remedy_passes(real, job + "expect: {recovery_time: {max: 100s}}\n", "recovery-time",
                                              ["engine.checkpoint.min_pause"])
        causes = {phase["activity"]: phase["decided_by"] for phase in run["time_spent"]}
        self.assertEqual(causes["replaying input"], "`execution.checkpointing.min-pause` = 4min")
        steady = COPY.replace("90s", "6min") + "expect: {output_gap: 1min}\n"
        self.assert_first_remedy_passes(real, steady, "output-gap", ["engine.checkpoint.min_pause"])

    def test_a_redelivery_timeout_is_raised_only_if_it_caused_a_second_start(self):
        system, files = celery("CELERY_TASK_ACKS_LATE = True\n")
        self.assert_first_remedy_passes((system, files), TASKS + "expect: {started_twice: 0}\n", "accounting",
                                        ["celery.broker.visibility_timeout"])
        rabbit = system, {"settings.py": "broker_url = 'amqp://host'\ntask_acks_late = True\n"}
        run = self.simulate(rabbit, TASKS.replace("15s", '"lognormal(p50: 10s, p99: 5min)"') + CRASH)
        self.assertGreater(run["accounting"]["started_twice"], 0)
        self.assertNotIn("longer-redelivery-timeout", ids(run))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
