"""The defaults of a scenario, and the words of the real systems. Usage: defaults_test.py BINARY CATALOGUE."""

import json
import re

from model_runs import FAILED, INVALID, PASSED
from program_case import ProgramCase, main

JOB = """version: 2
name: job
system: flink
cluster: {workers: 2}
job:
  sources: {events: {partitions: 2}}
  operators: {count: {from: events, running_aggregate: {}}}
  sinks: {out: {from: count}}
engine: {checkpoint: 5s}
workload: {rate: 10/s, duration: 90s}
faults: [{at: 5s, crash: worker-1, for: 10s}]
expect: {recovery_time: 2min}
"""
WINDOW = "job.operators.count={from: events, window: 10s}"
# An edit of JOB, and the folder that 0.6 gave the corpus of the same job.
FOLDERS_OF_0_6 = (
    (("version: 2", "version: 1\nassume: idle"), "job-887c62ad"),
    (("10/s", "5/s"), "job-088cfee1"),
    (("system: flink", "system: kafka-streams"), "job-53112f38"),
    (("system: flink", "system: spark"), "job-78cace01"),
)


class JobCase(ProgramCase):
    def setUp(self):
        super().setUp()
        (self.folder / "job.yaml").write_text(JOB)

    def results(self, code, *settings):
        options = [f"--set={each}" for each in settings]
        self.output(code, "run", "job.yaml", "--seed=1", "--no-margins", "--no-remedies", "--json=o.json", *options)
        return json.loads((self.folder / "o.json").read_text())

    def digest(self, *settings):
        return self.results(PASSED, *settings)["runs"][0]["digest"]

    def write(self, old, new):
        (self.folder / "job.yaml").write_text(JOB.replace(old, new))

    def gains(self, *settings):
        """The defaults that `validate` lists for the job as a file of version 1."""
        text = self.output(PASSED, "validate", "job.yaml", "--set=version=1", *(f"--set={each}" for each in settings))
        return dict(re.findall(r"([\w.]+)=([^\s,]+)", text.partition("defaults of production too:")[2]))


class Defaults(JobCase):
    def test_the_version_selects_nothing(self):
        self.assertEqual(self.digest("version=1"), self.digest())

    def test_an_idle_job_with_the_keys_that_validate_lists_is_the_default_one(self):
        gains = self.gains()
        self.assertEqual((gains["job.busy"], gains["cluster.replicas"], gains["scale"]), ("40%", "3", "auto"))
        digest = self.digest()
        self.assertNotEqual(self.digest("assume=idle"), digest)
        # `job.busy` describes the cores that the file has, and not those of an override.
        self.write("workers: 2", f"workers: {{count: 2, cores: {gains.pop('cluster.workers.cores')}}}")
        self.assertEqual(self.digest("assume=idle", *(f"{key}={value}" for key, value in gains.items())), digest)

    def test_the_answer_names_an_idle_job(self):
        self.assertIn("`assume: idle`", self.output(PASSED, "run", "job.yaml", "--set=assume=idle", "--no-margins"))

    def test_a_file_without_a_system_means_flink(self):
        digest = self.digest()
        self.write("system: flink\n", "")
        self.assertEqual(self.digest(), digest)

    def test_only_a_file_of_the_earlier_format_is_told_of_changed_defaults(self):
        self.write("system: flink\n", "")
        self.assertNotIn("since 0.7", self.output(PASSED, "validate", "job.yaml"))
        self.assertIn("without `system` means `flink`", self.output(PASSED, "validate", "job.yaml", "--set=version=1"))

    def test_the_cost_of_one_operator_leaves_the_others_their_load(self):
        def recovery(cost):
            self.write("{count: {from: events,",
                       f"{{f: {{from: events, filter: {{at_least: 0{cost}}}}}, count: {{from: f,")
            return self.results(PASSED)["runs"][0]["episodes"][0]["total_ns"]

        self.assertAlmostEqual(recovery(", cost: 1us") / recovery(""), 1, delta=0.1)

    def test_the_reproducer_of_an_earlier_release_repeats_its_idle_run_of_the_barrier_engine(self):
        digest = self.digest("system=barrier", "assume=idle")
        self.write("version: 2\nname: job\nsystem: flink", "# Reproduce: wavetank run job.yaml\nversion: 1\nname: job")
        self.assertEqual(self.digest(), digest)

    def test_a_search_keeps_the_corpus_folder_of_an_earlier_release(self):
        for number, (edit, folder) in enumerate(FOLDERS_OF_0_6):
            self.write(*edit)
            self.output(PASSED, "explore", "job.yaml", "--runs=1", f"--corpus={number}")
            self.assertEqual([each.name for each in (self.folder / str(number)).iterdir()], [folder])

    def test_a_default_is_named_as_an_assumption(self):
        assumed = {each["key"]: each["value"] for each in self.results(PASSED)["scenarios"][0]["assumptions"]}
        self.assertIn("40", assumed["job.busy"])
        self.assertIn("cluster.replicas", assumed)

    def test_a_default_gives_way_to_a_key_that_says_the_same(self):
        self.assertNotIn("job.busy", self.gains("engine.costs.per_record=1ms"))
        self.assertNotIn("cluster.object_store.per_client", self.gains("cluster.stores=1"))
        self.assertEqual(self.gains("engine.checkpoint=10min")["engine.transaction_timeout"], "15min")
        self.assertNotIn("engine.transaction_timeout", self.gains("engine.checkpoint=20min"))

    def test_replicas_follow_the_brokers(self):
        self.assertEqual(self.gains("cluster.brokers=2")["cluster.replicas"], "2")
        self.assertEqual(self.gains("workload.rate=500k/s")["cluster.brokers"], "10")

    def test_keys_follow_the_state_of_a_running_aggregate(self):
        self.assertEqual(self.gains("job.state=1GB")["workload.keys.count"], "2000000")
        self.assertNotIn("workload.keys.count", self.gains("job.state=1GB", WINDOW))

    def test_an_override_that_changes_the_assumed_load_is_named(self):
        assumptions = self.results(PASSED, "workload.rate=15/s")["scenarios"][0]["assumptions"]
        self.assertIn("and so 60% with these settings", assumptions[0]["description"])

    def test_large_state_in_short_windows_is_named(self):
        (scenario,) = self.results(PASSED, WINDOW, "job.state=1200MB", "faults=[]", "expect={}")["scenarios"]
        assumptions = scenario["assumptions"]
        self.assertIn("of state every 10.0 s", " ".join(each["remark"] for each in assumptions))

    def test_a_reproducer_repeats_its_run(self):
        self.results(FAILED, "expect.recovery_time=1s")
        self.assertIn("reproduced", self.output(FAILED, "run", "wavetank-failures", "--no-remedies"))

    def test_an_unknown_version_is_refused(self):
        self.assertIn("versions 1 and 2", self.output(INVALID, "validate", "job.yaml", "--set=version=3"))

    def test_init_writes_a_flink_job_that_passes(self):
        self.output(PASSED, "init", "new.yaml")
        self.assertIn("\nversion: 2\n", (self.folder / "new.yaml").read_text())
        self.assertIn("A simulation of Flink", self.output(PASSED, "run", "new.yaml", "--seed=1", "--no-margins"))


class RealWords(JobCase):
    def test_a_real_role_selects_the_nodes_of_the_model(self):
        for real, own in ("taskmanager-1", "worker-1"), ("jobmanager", "coordinator-1"):
            results = self.results(PASSED, f"faults=[{{at: 5s, pause: {real}, for: 1s}}]", "workload.duration=30s")
            self.assertIn(own, results["runs"][0]["ledger"][0]["what"])

    def test_at_least_once_is_a_guarantee(self):
        plain = ("job.sinks.out.mode=plain", "workload.duration=60s")
        self.results(PASSED, *plain, "expect.at_least_once=true")
        self.results(FAILED, *plain, "expect.exactly_once=true")

    def test_a_guarantee_as_the_mode_of_a_sink_gets_the_corrected_line(self):
        text = self.output(INVALID, "validate", "job.yaml", "--set=job.sinks.out.mode=at_least_once")
        self.assertIn("write mode: plain", text)

    def test_a_session_in_a_window_gets_the_corrected_line(self):
        setting = "--set=job.operators.count={from: events, window: {session: 30s}}"
        self.assertIn("session_window", self.output(INVALID, "validate", "job.yaml", setting))


if __name__ == "__main__":
    main()
