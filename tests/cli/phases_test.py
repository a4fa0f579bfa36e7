#!/usr/bin/env python3
"""A fault's phase in the cycle, and the usual failures. Usage: phases_test.py BINARY CATALOGUE."""

import json
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = str(Path(sys.argv[1]).resolve())
PASSED, FAILED, INVALID, INCONCLUSIVE = 0, 1, 2, 6
SECOND = 10**9
JOB = """version: 2
assume: idle
name: job
cluster: {workers: {count: 2}}
job:
  sources: {in: {partitions: 2}}
  operators: {count: {from: in, running_aggregate: {}}}
  sinks: {out: {from: count}}
workload: {rate: 20/s, duration: 70s}
"""
BARRIER = JOB + "system: barrier\nengine: {checkpoint: {interval: 10s}}\n"
SPARK = JOB + "system: spark\nspark: {trigger: 10s}\n"
STREAMS = JOB + "system: kafka-streams\nstreams: {commit_interval: 10s, session_timeout: 10s}\n"
CONSUMER = JOB.replace("running_aggregate", "map") + (
    "system: kafka-consumer\nconsumer: {auto_commit_interval: 10s, session_timeout: 10s}\n"
)
CRASH = "kill: any 1 of owner-of(*), restart_after: 3s"
EARLY_CRASH = f"faults: [{{id: crash, on: {{event: checkpoint.completed, after: 1s}}, {CRASH}}}]\n"


def gap(run: dict) -> int:
    return run["consumer"]["longest_gap"]["length_ns"]


def duplicates(run: dict) -> int:
    return max(finding["doubled"] for finding in run["findings"])


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def wavetank(self, *words: str, status: int | None = PASSED) -> None:
        done = subprocess.run([BINARY, *words], cwd=self.folder, capture_output=True, text=True, check=False)
        self.printed = " ".join((done.stdout + done.stderr).split())
        if status is not None:
            self.assertEqual(done.returncode, status, done.stdout + done.stderr)

    def run_job(self, text: str, *options: str, status: int | None = PASSED) -> dict:
        (self.folder / "job.yaml").write_text(text)
        seed = () if {"--seed", "--seeds", "--usual-failures"} & set(options) else ("--seed", "1")
        self.wavetank("run", "job.yaml", "-j", "1", "--json", "r.json", "--verbose", "--no-margins", *seed, *options,
                      status=status)
        return {} if status == INVALID else json.loads((self.folder / "r.json").read_text())


class Phases(Case):
    def test_seed_1_is_the_worst_and_ten_seeds_cover_the_cycle(self):
        for job, cost in ((BARRIER, gap), (SPARK, gap), (STREAMS, duplicates), (CONSUMER, duplicates)):
            with self.subTest(job.splitlines()[-1]):
                runs = self.run_job(job + f"faults: [{{at: 5s, phase: any, {CRASH}}}]\n", "--seeds", "10")["runs"]
                self.assertEqual([run["phase"]["worst"] for run in runs], [True] + [False] * 9)
                self.assertEqual(sorted(round(run["phase"]["elapsed_ns"] / SECOND) for run in runs), [*range(1, 11)])
                self.assertGreaterEqual(cost(runs[0]), 0.9 * max(map(cost, runs)))
                self.assertIn("among them the one that loses the most work", self.printed)

    def test_the_worst_phase_loses_a_slow_checkpoint_just_before_it_completes(self):
        slow = BARRIER.replace("count: 2}}", "count: 2}, object_store: {per_client: 10MB/s}}").replace(
            "job:\n", "scale: auto\njob:\n  state: 80MB\n"
        )
        for fault in (CRASH, "power_off: worker-1, restart_after: 3s", "kill: coordinator-1, restart_after: 3s"):
            with self.subTest(fault):
                (run,) = self.run_job(slow + f"faults: [{{phase: worst, {fault}}}]\n")["runs"]
                start = run["ledger"][0]["start_ns"]
                *_, completed, lost = (row for row in run["chronicle"]["checkpoints"] if row["triggered_ns"] < start)
                self.assertEqual(completed["status"], "completed")
                self.assertNotEqual(lost["status"], "completed")
                self.assertGreater(start - lost["triggered_ns"], 0.8 * completed["duration_ns"])

    def test_a_seed_gives_the_same_run_alone_in_a_suite_and_from_the_start(self):
        text = BARRIER + f"faults: [{{at: 5s, phase: any, {CRASH}}}]\n"
        runs = self.run_job(text, "--seeds", "3", "--check-determinism", "100%")["runs"]
        self.assertEqual(self.run_job(text, "--seed", "3")["runs"][0]["digest"], runs[2]["digest"])
        self.assertIn("`--seeds 10` tries ten", self.printed)

    def test_the_input_is_extended_for_a_long_cycle(self):
        text = BARRIER + f"faults: [{{at: 5s, phase: any, {CRASH}}}]\nexpect: {{converge_within: 10min}}\n"
        (run,) = self.run_job(text, "--set", "engine.checkpoint.interval=1min")["runs"]
        self.assertEqual(run["phase"]["extended_input_ns"], 245 * SECOND)
        self.assertGreater(gap(run), 60 * SECOND)
        self.assertFalse(run["episodes"][0]["censored"])

    def test_a_limit_that_a_later_phase_breaks_does_not_pass(self):
        plain = self.run_job(BARRIER + EARLY_CRASH)["runs"][0]
        self.assertIn("Only one phase of the checkpoint cycle was tried (1.00 s after a checkpoint)", self.printed)
        worst = self.run_job(BARRIER + EARLY_CRASH, "--set", "faults.crash.phase=worst")["runs"][0]
        self.assertGreater(gap(worst), gap(plain) + 8 * SECOND)

        def limited(limit_ns: int) -> str:
            return BARRIER + EARLY_CRASH + f"expect: {{output_gap: {limit_ns // 10**6}ms}}\n"

        between = limited(gap(plain) + 2 * SECOND)
        (run,) = self.run_job(between, status=FAILED)["runs"]
        self.assertEqual(run["digest"], plain["digest"])
        self.assertIn("which breaks expect.output_gap", self.printed)
        self.run_job(between, "--set", "faults.crash.phase=any", status=FAILED)
        self.run_job(between, "--set", "faults.crash.phase=any", "--seed", "5", status=FAILED)
        self.assertEqual(self.run_job(between, "--set", "faults.crash.phase=fixed")["runs"][0]["digest"], run["digest"])
        self.wavetank("compare", "job.yaml", "--vary", "workload.rate=20/s,30/s", "--seeds", "1", "-v", status=FAILED)
        self.assertIn("10 phases", self.printed)
        self.run_job(limited(gap(worst) + SECOND))
        self.assertIn("10 phases of the checkpoint cycle were tried", self.printed)

    def test_a_limit_is_judged_by_the_maximum_of_ten_phases(self):
        text = CONSUMER.replace("interval: 10s", "interval: 7s")
        text += f"faults: [{{id: crash, at: 5s, phase: any, {CRASH}}}]\n"
        times = [run["episodes"][0]["total_ns"] for run in self.run_job(text, "--seeds", "10")["runs"]]
        self.assertLess(times[0], max(times))
        for limit, status in (((times[0] + max(times)) // 2, FAILED), (max(times) + 1000, PASSED)):
            limited = text.replace("phase: any", "phase: worst") + f"expect: {{recovery_time: {{max: {limit}ns}}}}\n"
            (run,) = self.run_job(limited, status=status)["runs"]
            self.assertEqual((run["phase"]["further_phases"], run["phase"]["longest_recovery_ns"]), (9, max(times)))
            self.assertIn("10 phases of the commit cycle were tried", self.printed)
        (run,) = self.run_job(text + "expect: {recovery_time: {max: 10min}}\n")["runs"]
        self.assertFalse(run["phase"]["retried"])
        self.assertIn("Another can take longer", self.printed)

    def test_the_headline_is_the_worst_of_all_phases_and_its_command_repeats_it(self):
        def headline(results: dict) -> dict:
            return next(figure for figure in results["key_figures"][0]["figures"] if figure["key"] == "output_gap")

        text = BARRIER + EARLY_CRASH + "expect: {output_gap: 30s}\n"
        results = self.run_job(text, "--set", "workload.duration=60s")
        figure = headline(results)
        runs = results["runs"] + results["scenarios"][0]["phase_runs"]
        self.assertEqual(figure["value"], max(map(gap, runs)))
        self.assertGreater(figure["value"], gap(results["runs"][0]))
        self.wavetank("report", "r.json", "--verbose")
        self.assertIn(f"output gap {figure['text']} (limit", self.printed)
        self.assertIn(figure["command"], self.printed)

        self.wavetank(*shlex.split(figure["command"])[1:], "-j", "1", "--no-margins", "--json", "again.json")
        (again,) = json.loads((self.folder / "again.json").read_text())["runs"]
        self.assertEqual((gap(again), again["digest"]), (figure["value"], max(runs, key=gap)["digest"]))

    def test_a_fault_at_the_end_of_a_long_task_is_dated_before_its_effects(self):
        busy = SPARK.replace("job:\n", "scale: auto\njob:\n  busy: 20%\n").replace("count: 2", "count: 5, cores: 2")
        text = busy + "faults: [{at: 10s, phase: worst, kill: worker-1, restart_after: 30s}]\n"
        for run in self.run_job(text, "--seeds", "3", "--set", "spark.shuffle.partitions=4")["runs"]:
            self.assertEqual(run["episodes"][0]["began_ns"], run["ledger"][0]["start_ns"])
        text = busy + "faults: [{on: {event: task.completed, nth: 14}, kill: here, restart_after: 30s}]\n"
        for run in self.run_job(text, "--seeds", "3", "--set", "spark.shuffle.partitions=4")["runs"]:
            self.assertEqual(run["outcome"], "held")

    def test_merged_shards_keep_the_failure_at_another_phase(self):
        text = BARRIER + EARLY_CRASH + "expect: {output_gap: 20s}\n"
        for shard in "12":
            self.run_job(text, "--seeds", "2", "--shard", f"{shard}/2", status=FAILED)
            (self.folder / "r.json").rename(self.folder / f"{shard}.json")
        self.wavetank("report", "1.json", "2.json", status=FAILED)
        self.assertIn("at another phase", self.printed)

    def test_a_reproducer_keeps_the_phase(self):
        text = BARRIER + f"faults: [{{at: 5s, phase: 70%, {CRASH}}}]\nexpect: {{output_gap: 11s}}\n"
        (run,) = self.run_job(text, status=FAILED)["runs"]
        self.wavetank("run", run["reproducer"], "--json", "again.json", status=FAILED)
        self.assertEqual(json.loads((self.folder / "again.json").read_text())["runs"][0]["digest"], run["digest"])

    def test_a_wrong_phase_is_explained(self):
        for fault, message in (
            (f"at: 5s, phase: late, {CRASH}", "expected any, worst, fixed or a share"),
            (f"at: 5s, phase: 100%, {CRASH}", "below 100%"),
            (f"on: checkpoint.completed, phase: before-notify, {CRASH}", "'phase' belongs inside 'on'"),
            ("at: 5s, phase: any, surge: {factor: 2}, for: 5s", "changes the input"),
        ):
            self.run_job(BARRIER + f"faults: [{{{fault}}}]\n", status=INVALID)
            self.assertIn(message, self.printed)


class UsualFailures(Case):
    def test_the_table_has_the_figures_of_the_runs_and_decides_the_exit_code(self):
        text = BARRIER + EARLY_CRASH
        results = self.run_job(text, "--usual-failures", "--html", "r.html")
        (table,) = results["usual_failures"]
        self.assertCountEqual(
            [row["id"] for row in table["failures"]],
            ["crash", "silent-machine", "spot-reclaim", "deploy", "coordinator", "broker", "store", "own-faults"],
        )
        page = (self.folder / "r.html").read_text()
        for row in table["failures"]:
            gaps = [gap(run) for run in results["runs"] if run["scenario"] == row["scenario"]]
            self.assertEqual([row["output_gap"]["typical_ns"], row["output_gap"]["worst_ns"]], sorted(gaps))
            self.assertIn(row["title"], self.printed)
            self.assertIn(row["title"], page)
            self.assertRegex(row["description"], r"(after|for) [\d.]+ ?s")
            self.assertIn(row["description"], self.printed)
        self.assertIn("no time has a limit", self.printed)
        self.assertEqual((table["decision"]["kind"], table["decision"]["obstacle"]), ("undecided", "no_limit"))

        worst = sorted(row["output_gap"]["worst_ns"] for row in table["failures"])
        limit = (worst[0] + worst[-1]) // 2 // 10**6
        limited = text + f"expect: {{output_gap: {limit}ms}}\n"
        results = self.run_job(limited, "--usual-failures", status=FAILED)
        for row in results["usual_failures"][0]["failures"]:
            self.assertEqual(row["conclusion"] == "failed", row["output_gap"]["worst_ns"] > limit * 10**6)
        self.wavetank("report", "r.json", status=FAILED)
        self.assertIn("Decision", self.printed)
        failed = next(run for run in results["runs"] if run["outcome"] == "violated")
        alone = self.run_job(limited, "--seed", failed["seed"], *failed["options"].split(), status=FAILED)
        self.assertEqual([run["digest"] for run in alone["runs"]], [failed["digest"]])

    def test_the_decided_change_passes_with_the_figures_that_the_report_gives(self):
        def decide(limit, *options, status):
            slow = BARRIER.replace("engine: {", "engine: {heartbeat: {interval: 5s, timeout: 30s}, ")
            text = slow + EARLY_CRASH + f"expect: {{recovery_time: {limit}}}\n"
            options = "--usual-failures", "--only", "crash,silent-machine", *options
            return self.run_job(text, *options, status=status)["usual_failures"][0]

        table = decide("10min", status=0)
        self.assertEqual(table["decision"]["kind"], "nothing_to_do")
        limit = f"{table['failures'][0]['recovery_time']['worst_ns'] * 9 // 10**7}ms"
        decision = decide(limit, status=FAILED)["decision"]
        self.assertEqual(decision["kind"], "change", self.printed)
        changed = decide(limit, *(f"--set={setting}" for setting in decision["settings"]), status=0)
        worst = {row["id"]: row["recovery_time"]["worst_ns"] for row in changed["failures"]}
        self.assertTrue(decision["gains"])
        for gain in decision["gains"]:
            self.assertEqual(gain["times"][0]["after_ns"], worst[gain["failure"]])

        self.assertEqual(decide("10ms", status=FAILED)["decision"]["kind"], "no_change_meets_limit")
        self.assertIn("which still breaks the limit", self.printed)

    def test_every_failure_takes_effect_in_the_starter_of_every_system(self):
        streams = "spark", "kafka-streams", "kafka-consumer", "storm", "active-replicas"
        for system in (*streams, "celery", "pulsar", "zookeeper"):
            with self.subTest(system):
                self.wavetank("init", f"{system}.yaml", "--system", system)
                text = (self.folder / f"{system}.yaml").read_text()
                results = self.run_job(text, "--usual-failures", "--seed", "1", status=None)
                self.assertGreaterEqual(len(results["usual_failures"][0]["failures"]), 5)
                for run in results["runs"]:
                    self.assertIn(run["outcome"], ("held", "violated"), self.printed)
                    self.assertEqual({fault["started"] for fault in run["ledger"]}, {True}, run["scenario"])
                    missed = [fault["id"] for fault in run["ledger"] if not fault["touched"]]
                    # Storm's starter has no state, so it never talks to its store.
                    self.assertEqual(missed, ["store"] if run["scenario"] == "storm-store" else [], run["scenario"])

    def test_a_flink_deploy_restores_once_and_needs_no_restart_strategy(self):
        flink = BARRIER.replace("engine: {", "engine: {profile: flink-2, restart: {strategy: none}, ")
        results = self.run_job(flink, "--usual-failures", "--only", "deploy,node-upgrade", "--seed", "1", status=FAILED)
        verdicts = {row["id"]: row["conclusion"] for row in results["usual_failures"][0]["failures"]}
        self.assertEqual(verdicts, {"deploy": "passed", "node-upgrade": "failed"})
        self.assertEqual([episode["attempts"] for episode in results["runs"][0]["episodes"]], [1])

    def test_a_deploy_loses_the_disks_if_the_scenarios_own_fault_does(self):
        for fault, replaced in (("replace: worker-1, restart_after: 3s", 2), (CRASH, 0)):
            text = STREAMS + f"faults: [{{at: 5s, {fault}}}]\n"
            (run,) = self.run_job(text, "--usual-failures", "--only", "deploy", "--seed", "1")["runs"]
            self.assertEqual(sum(one["kind"] == "replace" and one["touched"] > 0 for one in run["ledger"]), replaced)
            self.assertEqual("empty disk" in self.printed, replaced > 0)

    def test_an_unknown_failure_is_refused_with_the_known_ones(self):
        self.run_job(CONSUMER, "--usual-failures", "--only", "store", status=INVALID)
        self.assertIn("choose from crash, silent-machine", self.printed)
        self.run_job(CONSUMER, "--only", "crash", status=INVALID)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
