#!/usr/bin/env python3
"""Reports open with the answer, and their remedies work. Usage: answer_test.py BINARY CATALOGUE."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = str(Path(sys.argv[1]).resolve())
JOB = """version: 2
system: barrier
assume: idle
name: job
cluster: {workers: {count: 1}}
job:
  sources: {clicks: {partitions: 2}}
  operators: {sums: {from: clicks, window: {tumbling: 2s}}}
  sinks: {out: {from: sums}}
workload: {rate: 10/s, keys: {count: 4}, duration: 150s, linger: 500ms}
faults: [{at: 15s, kill: owner-of(sums/1), restart_after: 100s}]
"""
FLINK = JOB + "engine: {profile: flink-2, slots: {provider: on_demand}}\n"
TASKS = """version: 2
assume: idle
name: tasks
system: celery
cluster: {workers: {count: 3, concurrency: 2}}
workload: {rate: 20/h, duration: 2h}
celery:
  task: {duration: "uniform(2min, 20min)"}
  broker: {transport: redis, visibility_timeout: 1h}
faults: [{every: 30min, stop: {nodes: any 1 of workers, grace: 30s}, restart_after: 90s}]
expect: {started_twice: 0}
"""


def recovery(run):
    return max(episode["total_ns"] for episode in run["episodes"])


class Answers(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def wavetank(self, *words):
        done = subprocess.run([BINARY, *words], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertIn(done.returncode, (0, 1, 6), done.stdout + done.stderr)
        return " ".join(done.stdout.split())

    def simulate(self, text, *settings, seeds="1"):
        (self.folder / "s.yaml").write_text(text)
        options = [word for setting in settings for word in ("--set", setting)]
        self.printed = self.wavetank("run", "s.yaml", "--seeds", seeds, "--json", "r.json", "--verbose", *options)
        self.results = json.loads((self.folder / "r.json").read_text())
        self.answer = " ".join(self.results["answer"])
        return self.results["runs"][0]

    def assert_remedy_helps(self, text, line, *settings):
        before = self.simulate(text, *settings)
        self.assertIn(line, self.printed)
        (remedy,) = (one for one in before["remedies"] if line in "".join(one["configuration"]))
        self.assertLess(recovery(self.simulate(text, *settings, *remedy["settings"])), 0.8 * recovery(before))

    def test_run_and_report_open_with_the_job_the_fault_and_the_cost(self):
        self.simulate(FLINK, seeds="2")
        for part in ("A simulation of Flink, 10 records/s on 1 worker, with `assume: idle`", "✓ exactly-once", "Why: "):
            self.assertIn(part, self.answer)
        brief = self.wavetank("report", "r.json", "--html", "r.html")
        for sentence in self.results["answer"]:
            self.assertIn(" ".join(sentence.split()), brief)
        self.assertRegex(self.results["summary"][0], "^Passed")
        self.assertIn("This is a simulation of <code>job</code>", (self.folder / "r.html").read_text())

    def test_without_faults_the_worst_run_is_that_with_the_highest_latency(self):
        self.simulate(JOB, "faults=[]", "workload.duration=10s", seeds="2")
        for run, p99, gap in zip(self.results["runs"], (4, 5), (9, 8), strict=True):
            run["consumer"]["latency"]["p99_ns"] = p99 * 10**9
            run["consumer"]["longest_gap"]["length_ns"] = gap * 10**9
        (self.folder / "r.json").write_text(json.dumps(self.results))
        printed = self.wavetank("report", "r.json", "--verbose")
        self.assertRegex(printed, r"✓ job 2 0 – seed 2 ")

    def test_guesses_and_unmeasured_faults_are_marked(self):
        silent = FLINK.replace("kill: owner-of(sums/1)", "power_off: coordinator-1")
        self.simulate(silent + "guessed: [workload.rate]\n")
        self.assertIn("1 guessed value (--verbose)", self.answer)
        self.assertRegex(self.printed, r"guessed values \(workload.rate\).*not measured.*silent JobManager failures")

    def test_a_job_that_never_recovers_is_not_said_to_lose_nothing(self):
        self.simulate(FLINK, "engine.restart.strategy=none")
        self.assertIn("✗ convergence fails", self.answer)
        self.assertNotIn("no record was lost", self.answer)

    def test_a_spare_has_a_key_only_where_flink_starts_task_managers(self):
        self.assert_remedy_helps(FLINK, "slotmanager.redundant-taskmanager-num: 1")
        self.simulate(FLINK, "engine.slots.provider=standalone")
        self.assertNotIn("redundant-taskmanager-num", self.printed)

    def test_the_remedies_for_a_lost_worker_shorten_the_recovery(self):
        two = "cluster.workers.count=2"
        silent = JOB.replace("kill", "power_off")
        self.assert_remedy_helps(silent, "heartbeat.timeout: 25000", two, "engine.profile=flink-2")
        streams = two, "system=kafka-streams", "streams.commit_interval=1s"
        self.assert_remedy_helps(JOB, "session.timeout.ms=22500", *streams)
        self.assert_remedy_helps(JOB, "group.instance.id", *streams, "faults.F1.restart_after=5s")
        longer = "faults.F1.restart_after=4min", "workload.duration=5min"
        self.assert_remedy_helps(silent, "spark.network.timeout=1min", two, "system=spark", "spark.trigger=5s", *longer)

    def test_unaligned_checkpoints_are_named_under_backpressure(self):
        text = next(Path(sys.argv[2]).rglob("unaligned-checkpoints.yaml")).read_text()
        remedies = self.simulate(text, "engine.protocol=aligned")["remedies"]
        self.assertIn(["engine.protocol=unaligned"], [remedy["settings"] for remedy in remedies])

    def test_fewer_pending_tuples_end_a_replay_storm(self):
        text = next(Path(sys.argv[2]).rglob("storm-replay-storm.yaml")).read_text()
        (remedy,) = self.simulate(text)["remedies"]
        self.assertIn("topology.max.spout.pending: 50", self.printed)
        self.simulate(text, *remedy["settings"])
        self.assertIn("tuples timed out: 0,", self.printed)

    def test_a_scaled_run_shows_what_it_reached(self):
        text = FLINK.replace("window: {tumbling: 2s}", "running_aggregate: {aggregate: sum}") + "scale: auto\n"
        real = "job.state=4GB", "workload.keys.count=1000", "cluster.object_store.per_client=100MB/s"
        self.simulate(text, *real, "cluster.workers={count: 3, slots: 1}", "engine.checkpoint.interval=1min")
        self.assertRegex(self.wavetank("report", "r.json", "--verbose"), r"Scale - Warm start.*\(asked: 4")

    def test_a_random_gap_at_the_end_of_keyed_input_is_no_idle_partition(self):
        keyed = "faults=[]", "job.sources.clicks={partitions: 16, partition_by: key, out_of_order: 3s, parallelism: 1}"
        self.simulate(JOB, *keyed, "workload={rate: 100/s, duration: 20s}", seeds="10")
        self.assertEqual(self.results["scenarios"][0]["consumer"]["latency"]["censored"], 0)

    def test_late_records_name_their_source(self):
        late = "faults=[]", "workload.out_of_order=5s"
        (remedy,) = self.simulate(JOB, *late)["remedies"]
        self.assertIn("Raise `job.sources.clicks.out_of_order`", self.printed)
        self.assertEqual(self.simulate(JOB, *late, *remedy["settings"])["accounting"]["late"], 0)

    def test_celerys_remedies_end_losses_and_repeats(self):
        remedies = self.simulate(TASKS)["remedies"]
        for line in ("task_acks_late = True", '"visibility_timeout": 5040', "terminationGracePeriodSeconds: 1260"):
            self.assertIn(line, self.printed)
        self.assertIn("celery.acks_late is `task_acks_late`", self.printed)
        (late,) = (remedy for remedy in remedies if remedy["id"] == "late-acknowledgement")
        self.assertGreater(self.simulate(TASKS, *late["settings"])["accounting"]["started_twice"], 0)
        self.assertEqual(self.results["verdict"], "failed")
        self.assertIn("grace period", self.answer)
        run = self.simulate(TASKS, *remedies[0]["settings"])
        self.assertEqual((self.results["verdict"], run["accounting"]["started_twice"]), ("passed", 0))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
