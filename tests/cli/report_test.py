#!/usr/bin/env python3
"""What the program does with results: report, merge, compare, history. Usage: report_test.py BINARY CATALOGUE."""

import csv
import html
import json
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree

BINARY, CATALOGUE = os.path.abspath(sys.argv[1]), os.path.abspath(sys.argv[2])
SCENARIO = "worker-crash-partition"


class Results(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.made = tempfile.mkdtemp(prefix="wavetank-report-")
        cls.addClassCleanup(shutil.rmtree, cls.made)
        for name, seeds in (("whole", "1..16"), ("a", "1..9"), ("b", "8..16")):
            done = cls.run_wavetank("run", SCENARIO, "--seeds", seeds, "--json", f"{cls.made}/{name}.json")
            assert done.returncode == 0, done.stdout + done.stderr

    @staticmethod
    def run_wavetank(*arguments, **environment):
        kept = {key: value for key, value in os.environ.items() if not key.startswith(("CI", "GITHUB", "NO_COLOR"))}
        return subprocess.run([BINARY, *arguments], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                              timeout=300, check=False, env=dict(kept, WAVETANK_CATALOG=CATALOGUE, **environment))

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="wavetank-report-")
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def path(self, name):
        return os.path.join(self.folder, name)

    def results(self, name):
        with open(f"{self.made}/{name}.json", encoding="utf-8") as file:
            return json.load(file)

    def changed(self, name, change):
        """The results of that name after `change`, as another file."""
        results = self.results(name)
        change(results)
        path = self.path(f"changed-{len(os.listdir(self.folder))}.json")
        with open(path, "w", encoding="utf-8") as file:
            json.dump(results, file)
        return path

    def wavetank(self, code, *arguments, **environment):
        done = self.run_wavetank(*arguments, **environment)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def shard(self, name):
        return f"{self.made}/{name}.json"

    def test_shards_are_the_whole_again(self):
        self.wavetank(0, "report", self.shard("a"), self.shard("b"), "--json", self.path("merged.json"))
        with open(self.path("merged.json"), encoding="utf-8") as file:
            merged = json.load(file)
        whole = self.results("whole")
        # A margin needs all seeds, and no shard has them.
        self.assertEqual(merged["scenarios"], [{**scenario, "margin": None} for scenario in whole["scenarios"]])
        self.assertEqual([run["digest"] for run in merged["runs"]], [run["digest"] for run in whole["runs"]])
        self.assertEqual(merged["planned"], 16)

    def test_a_report_of_one_file_says_what_the_run_said(self):
        done = self.wavetank(0, "report", self.shard("whole"))
        self.assertRegex(done.stdout, rf"^{SCENARIO}, 16 runs: PASSED")
        self.assertIn("PASSED", done.stdout)
        with open(self.shard("whole"), encoding="utf-8") as file:
            self.assertEqual(self.wavetank(0, "report", self.shard("whole"), "--format", "json").stdout, file.read())

    def test_two_digests_of_one_run_leave_with_4(self):
        def other_digest(results):
            results["runs"][0]["digest"] = "0" * 31 + "1"

        done = self.wavetank(4, "report", self.shard("a"), self.changed("b", other_digest))
        self.assertIn("the same build and seed gave digest", done.stdout)

    def test_other_builds_are_refused_unless_they_are_the_baseline(self):
        def other_build(results):
            results["build"]["identity"] = "0.1.0-other"

        other = self.changed("b", other_build)
        done = self.wavetank(2, "report", self.shard("a"), other)
        self.assertIn("they come from different builds", done.stderr)
        self.wavetank(0, "report", self.shard("a"), "--baseline", other, "--fail-on-regression")

    def test_a_regression_is_reported_and_fails(self):
        def faster(results):
            for run in results["runs"]:
                for episode in run["episodes"]:
                    episode["ended_ns"] -= 600_000_000

        baseline = self.changed("whole", faster)
        done = self.wavetank(1, "report", self.shard("whole"), "--baseline", baseline, "--fail-on-slower", "--verbose")
        self.assertRegex(done.stdout, r"Regression: recovery p50 .* → .* \(95 % confidence interval of the change: \+")
        self.assertTrue(done.stdout.endswith("\nWORSE THAN BEFORE\n"), done.stdout)
        for flag in ("--fail-on-regression", "--fail-on-verdict"):
            self.wavetank(1, "report", self.shard("whole"), "--baseline", baseline, "--fail-on-slower", flag)
        self.wavetank(0, "report", self.shard("whole"), "--baseline", baseline, "--fail-on-regression", "--noise-floor",
                      "100%")
        self.wavetank(0, "report", baseline, "--baseline", self.shard("whole"), "--fail-on-regression")
        done = self.wavetank(2, "report", self.shard("whole"), "--fail-on-regression")
        self.assertIn("--baseline", done.stderr)

    def test_a_run_beside_a_baseline_has_one_verdict_and_leaves_with_it(self):
        slower = ("--set", "engine.restart.initial=2s", "--fail-on-slower")
        written = ("--json", self.path("now.json"), "--html", self.path("now.html"))
        done = self.wavetank(1, "run", SCENARIO, "--seeds", "16", *slower, "--baseline", self.shard("whole"), *written)
        self.assertTrue(done.stdout.endswith("\nWORSE THAN BEFORE\n"), done.stdout)
        self.assertNotIn("PASSED", done.stdout)
        with open(self.path("now.json"), encoding="utf-8") as file:
            results = json.load(file)
        self.assertEqual((results["verdict"], results["exit_code"]), ("worse than before", 1))
        with open(self.path("now.html"), encoding="utf-8") as page:
            self.assertIn("</span>Worse than before</h1>", page.read())
        done = self.wavetank(1, "report", self.path("now.json"), "--fail-on-verdict")
        self.assertIn("Worse than the baseline", done.stdout, "the results bring their comparison")
        self.wavetank(0, "run", SCENARIO, "--seeds", "16", "--baseline", self.shard("whole"))
        done = self.wavetank(2, "run", SCENARIO, "--baseline", self.path("no.json"))
        self.assertIn("--baseline", done.stderr)
        self.assertEqual(done.stdout, "", "it is told before anything runs")

    def test_a_new_failure_is_a_regression(self):
        def violated(results):
            run = results["runs"][3]
            run["outcome"] = "violated"
            run["findings"][0]["verdict"] = "violated"

        done = self.wavetank(1, "report", self.changed("whole", violated), "--baseline", self.shard("whole"),
                             "--fail-on-regression", "--junit", self.path("results.xml"))
        self.assertIn("violated (seed 4), not seen in 16 runs of the baseline", done.stdout)
        cases = xml.etree.ElementTree.parse(self.path("results.xml")).getroot().iter("testcase")
        worse = [case for case in cases if case.get("name") == "against the baseline"]
        self.assertEqual(len(worse), 1)
        self.assertIsNotNone(worse[0].find("failure"))

    def test_the_verdict_is_the_exit_code_unless_zero_is_asked_for(self):
        def inconclusive(results):
            results["scenarios"][0]["conclusion"] = "inconclusive"

        path = self.changed("whole", inconclusive)
        self.wavetank(6, "report", path)
        self.wavetank(6, "report", path, "--fail-on-verdict")
        self.wavetank(0, "report", path, "--exit-zero")
        self.wavetank(3, "report", path, "--exit-zero", "--json", "/dev/full")
        self.assertIn("--exit-zero excludes", self.wavetank(2, "report", path, "--exit-zero", "--fail-on-verdict").stderr)

    def test_a_run_record_exits_with_its_verdict(self):
        record = os.path.join(os.path.dirname(__file__), "../tester/records/causes/blocked-output.record.jsonl.gz")
        self.assertIn("FAILED", self.wavetank(1, "report", record).stdout)
        self.wavetank(0, "report", record, "--exit-zero")

    def test_every_document_is_written_by_report_as_by_run(self):
        kinds = ("json", "junit", "html", "csv", "openmetrics", "prometheus")
        told = [word for kind in kinds for word in (f"--{kind}", self.path(f"run.{kind}"))]
        self.wavetank(0, "run", SCENARIO, "--seed", "1", *told)
        told = [word for kind in kinds for word in (f"--{kind}", self.path(f"report.{kind}"))]
        self.wavetank(0, "report", self.path("run.json"), *told)
        for kind in kinds:
            with open(self.path(f"run.{kind}"), encoding="utf-8") as one, \
                 open(self.path(f"report.{kind}"), encoding="utf-8") as other:
                self.assertEqual(one.read(), other.read(), kind)
        with open(self.path("run.csv"), encoding="utf-8", newline="") as file:
            rows = list(csv.DictReader(file))
        self.assertEqual([row["faults"] for row in rows], ["crash", "cut-off"])

    def test_with_a_fixed_date_two_runs_write_the_same_bytes(self):
        kinds = ("json", "junit", "html", "csv", "openmetrics", "prometheus")
        for turn in ("one", "two"):
            told = [word for kind in kinds for word in (f"--{kind}", self.path(f"{turn}.{kind}"))]
            self.wavetank(0, "run", SCENARIO, "--seeds", "2", *told, SOURCE_DATE_EPOCH="1772373900")
        for kind in kinds:
            with open(self.path(f"one.{kind}"), encoding="utf-8") as one, open(self.path(f"two.{kind}"), encoding="utf-8") as two:
                text = one.read()
                self.assertEqual(text, two.read(), kind)
            self.assertEqual("2026-03-01 14:05 UTC" in text, kind in ("json", "html"), kind)
        done = self.wavetank(0, "run", "idle-crash", "--html", self.path("now.html"), SOURCE_DATE_EPOCH="today")
        self.assertEqual(done.stderr.count("is not a number of seconds since 1970"), 1)
        with open(self.path("now.html"), encoding="utf-8") as page:
            self.assertRegex(page.read(), r"</dt><dd>\d{4}-\d\d-\d\d \d\d:\d\d \S+</dd>")

    def test_a_trace_has_a_track_for_each_node_and_task(self):
        done = self.wavetank(2, "run", SCENARIO, "--seeds", "2", "--perfetto", self.path("trace.json"))
        self.assertIn("--perfetto needs one scenario and one seed, but 2 runs", done.stderr)
        self.wavetank(0, "run", SCENARIO, "--perfetto", self.path("trace.json"), "--json", self.path("results.json"))
        with open(self.path("trace.json"), encoding="utf-8") as file:
            events = json.load(file)["traceEvents"]
        nodes = {event["args"]["name"] for event in events if event.get("name") == "process_name"}
        tracks = {event["args"]["name"] for event in events if event.get("name") == "thread_name"}
        for node in ("worker-1", "worker-3", "coordinator-1", "broker-1"):
            self.assertIn(node, nodes)
        for track in ("recovery", "fault crash", "state", "role"):
            self.assertIn(track, tracks)
        self.assertGreater(len([track for track in tracks if re.fullmatch(r"\w+/\d+", track)]), 4, tracks)
        named = [event for event in events if event["ph"] == "i" and event["name"] == "checkpoint.completed"]
        self.assertGreater(len(named), 5)
        open_slices = {}
        for event in sorted((event for event in events if event["ph"] == "X"), key=lambda e: (e["ts"], -e["dur"])):
            stack = open_slices.setdefault((event["pid"], event["tid"]), [])
            end = round(1000 * (event["ts"] + event["dur"]))
            while stack and stack[-1] <= round(1000 * event["ts"]):
                stack.pop()
            self.assertTrue(not stack or end <= stack[-1], event)
            stack.append(end)
        self.wavetank(0, "report", self.path("results.json"), "--perfetto", self.path("again.json"))
        with open(self.path("again.json"), encoding="utf-8") as again, \
             open(self.path("trace.json"), encoding="utf-8") as first:
            self.assertEqual(again.read(), first.read())

    def test_the_ending_of_a_file_says_what_is_written(self):
        self.wavetank(0, "report", self.shard("a"), "-o", self.path("results.csv"))
        with open(self.path("results.csv"), encoding="utf-8") as file:
            self.assertTrue(file.read().startswith("scenario,path,seed,"))
        done = self.wavetank(2, "report", self.shard("a"), "-o", self.path("results.txt"))
        self.assertIn(".csv", done.stderr)

    def test_ranges_of_lost_records_end_with_their_total(self):
        record = os.path.join(os.path.dirname(__file__), "../tester/records/causes/early-commit.record.jsonl.gz")
        self.assertRegex(self.wavetank(1, "report", record).stdout, r"offsets 16–30: lost .*\n +- 23 in all\n")

    def test_a_page_can_have_a_title_of_its_own(self):
        self.wavetank(0, "report", self.shard("a"), "--html", self.path("titled.html"), "--title", "Orders, week 51")
        with open(self.path("titled.html"), encoding="utf-8") as file:
            self.assertIn("<title>Orders, week 51 – Wavetank</title>", file.read())

    def test_what_is_wrong_with_a_file_is_told_with_its_place(self):
        def without_seed(results):
            del results["runs"][2]["seed"]

        done = self.wavetank(2, "report", self.changed("a", without_seed))
        self.assertRegex(done.stderr, r"changed-0\.json: runs\[2\]\.seed: this required member is missing\n$")
        with open(self.shard("a"), encoding="utf-8") as whole, open(self.path("cut.json"), "w", encoding="utf-8") as cut:
            cut.write(whole.read()[:3000])
        done = self.wavetank(2, "report", self.path("cut.json"))
        self.assertRegex(done.stderr, r"cut\.json: line \d+, column \d+: unexpected end of file\n$")
        done = self.wavetank(2, "report", self.path("no.json"))
        self.assertIn("no.json: No such file", done.stderr)
        self.wavetank(2, "report")

    def test_large_files_are_read_up_to_the_limits_and_refused_beyond(self):
        with open(self.shard("a"), encoding="utf-8") as file:
            padded = file.read().replace("{", "{" + " " * 40_000_000, 1)
        with open(self.path("large.json"), "w", encoding="utf-8") as file:
            file.write(padded)
        piped = subprocess.run([BINARY, "report", "-"], input=padded, capture_output=True, text=True, check=True)
        self.assertEqual(piped.stdout, self.wavetank(0, "report", self.path("large.json")).stdout)
        os.truncate(self.path("large.json"), 5 << 30)
        self.assertIn("limit of 1024 MiB", self.wavetank(2, "report", self.path("large.json")).stderr)
        self.assertIn("not a JSON object", self.wavetank(2, "report", "/dev/zero").stderr)

    def test_a_damaged_comparison_is_not_dropped_in_silence(self):
        path = self.changed("a", lambda results: results.update(comparison={"regressed": 1}))
        self.assertIn("comparison: ", self.wavetank(2, "report", path, "--fail-on-verdict").stderr)

    def test_metrics_are_dated_from_a_given_start(self):
        for start in ("1772373900", "2026-03-01T14:05:00Z", "2026-03-01T15:05:00+01:00"):
            self.wavetank(0, "report", self.shard("a"), "-o", self.path("m.om"), "--openmetrics-start", start)
            with open(self.path("m.om"), encoding="utf-8") as file:
                self.assertEqual(min(map(int, re.findall(r"(?m)^wavetank_.* (\d+)$", file.read()))), 1772373900, start)
        for start in ("yesterday", "2026-02-30", "2026-03-01T14:05:00", "1772373900000"):
            done = self.wavetank(2, "report", self.shard("a"), "-o", self.path("m.om"), "--openmetrics-start", start)
            self.assertIn("--openmetrics-start: expected", done.stderr)

    def test_a_users_text_becomes_no_github_command_and_a_reproduce_command_stays_whole(self):
        def awkward(results):
            results["settings"] = ["summary=a\n::warning::b"]
            results["runs"][0]["outcome"] = "violated"
            results["runs"][0]["findings"][0].update(verdict="violated", summary="x\n::warning::c ##[warning]d")
            results["scenarios"][0].update(conclusion="failed", failing=1, summary="::warning::e", reasons=["::warning::f"])

        summary = self.path("summary.md")
        done = self.wavetank(0, "report", self.changed("a", awkward), "--exit-zero", "--format", "github",
                             GITHUB_STEP_SUMMARY=summary)
        others = [line for line in done.stdout.splitlines() if not re.match("::(error|warning|notice) file=", line)]
        self.assertNotRegex("\n".join(others), r"(?m)^\s*::|##\[")
        with open(summary, encoding="utf-8") as file:
            self.assertIn("--set $'summary=a\\n::warning::b'\n", file.read())

    def test_github_gets_annotations_and_a_summary_behind_what_is_there(self):
        def violated(results):
            results["runs"][0]["outcome"] = "violated"
            results["runs"][0]["findings"][0]["verdict"] = "violated"
            results["scenarios"][0]["conclusion"] = "failed"
            results["scenarios"][0]["failing"] = 1

        summary = self.path("summary.md")
        with open(summary, "w", encoding="utf-8") as file:
            file.write("An earlier step.\n")
        done = self.wavetank(0, "report", self.changed("a", violated), "--exit-zero", "--format", "github",
                             GITHUB_STEP_SUMMARY=summary, GITHUB_WORKSPACE=os.path.dirname(CATALOGUE))
        self.assertRegex(done.stdout, rf"(?m)^::error file=catalog/(\S+/)?{SCENARIO}\.yaml,line=1,title=.*::.*--seed 1")
        with open(summary, encoding="utf-8") as file:
            self.assertTrue(file.read().startswith("An earlier step.\n## Wavetank: failed\n"))
        done = self.wavetank(3, "report", self.shard("a"), "--format", "github", GITHUB_STEP_SUMMARY="/dev/full")
        self.assertIn("cannot write the step summary /dev/full", done.stderr)
        done = self.wavetank(0, "run", "idle-crash", "--format", "github", GITHUB_STEP_SUMMARY=summary)
        self.assertNotIn("::error", done.stdout)

    def test_a_history_grows_by_builds_and_finds_the_one_that_changed(self):
        database = self.path("history.sqlite")

        def slower(results):
            for run in results["runs"]:
                run["digest"] = run["digest"][::-1]
                for episode in run["episodes"]:
                    episode["ended_ns"] += 10_000_000_000

        for build in ("one", "two"):
            done = self.wavetank(0, "history", "add", self.shard("whole"), "--db", database, "--build", build)
            self.assertIn("16 runs added, 0 already stored", done.stdout)
        self.wavetank(0, "history", "add", self.changed("whole", slower), "--db", database, "--build", "three")
        done = self.wavetank(0, "history", "add", self.shard("a"), "--db", database, "--build", "one")
        self.assertIn("0 runs added, 9 already stored", done.stdout)
        done = self.wavetank(0, "history", "show", "--db", database, "--json", self.path("trend.json"))
        lines = [line for line in done.stdout.splitlines() if re.match(r"  (one|two|three) ", line)]
        self.assertEqual(["slower" in line for line in lines], [False, False, True], done.stdout)
        with open(self.path("trend.json"), encoding="utf-8") as file:
            points = json.load(file)["trends"][0]["points"]
        self.assertEqual([point["recovery"] for point in points], ["none", "none", "worse"])
        done = self.wavetank(0, "report", self.shard("a"), "--history", database)
        self.assertIn(f"{SCENARIO}: 3 builds", done.stdout)
        done = self.wavetank(0, "report", self.shard("a"), "--history", database, "--format", "json")
        self.assertEqual(len(json.loads(done.stdout)["history"][0]["points"]), 3)
        done = self.wavetank(2, "report", self.shard("a"), "--history", self.path("no.sqlite"))
        self.assertIn("--history", done.stderr)

    def test_a_history_refuses_what_is_none_and_what_contradicts_it(self):
        database = self.path("history.sqlite")
        done = self.wavetank(2, "history", "show", "--db", database)
        self.assertIn("no such file", done.stderr)
        self.wavetank(2, "history", "add", self.shard("a"), "--db", self.shard("a"))
        self.wavetank(0, "history", "add", self.shard("a"), "--db", database)

        def other_digest(results):
            results["runs"][0]["digest"] = "0" * 31 + "1"

        self.wavetank(4, "history", "add", self.changed("a", other_digest), "--db", database)
        done = self.wavetank(2, "history", "show", "no-such", "--db", database)
        self.assertIn("the history has no scenario 'no-such'", done.stderr)
        connection = sqlite3.connect(database)
        connection.execute("BEGIN EXCLUSIVE")
        done = self.wavetank(3, "history", "show", "--db", database)
        self.assertIn("locked by another process", done.stderr)
        connection.execute("PRAGMA user_version = 99")
        connection.commit()
        done = self.wavetank(2, "history", "show", "--db", database)
        self.assertIn("written by a newer version", done.stderr)
        connection.close()
        self.wavetank(2, "history")
        self.wavetank(2, "history", "show")


class Agreement(unittest.TestCase):
    """Every document that the program writes has the same figures for the same runs: one scenario recovers with a
    restart, one without, and both exceed their limit."""

    SCENARIO = """
version: 2
system: barrier
assume: idle
name: {name}
summary: {summary}
cluster: {{workers: {{count: 2}}}}
job:
  sources: {{clicks: {{partitions: 2}}}}
  operators: {{per_page: {{from: clicks, window: {{tumbling: 2s, aggregate: count}}}}}}
  sinks: {{counts: {{from: per_page}}}}
workload: {{rate: 200/s, keys: {{count: 20}}, duration: 12s}}
engine: {{checkpoint: {{interval: 1s}}}}
faults: [{fault}]
failures: {{mtbf: 14d}}
expect: {{recovery_time: {{max: 1s}}}}
"""
    SEEDS = 3

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp(prefix="wavetank-agree-")
        cls.addClassCleanup(shutil.rmtree, cls.folder)
        for name, fault in (
                ("restarts", "{at: 3s, kill: owner-of(per_page/0), restart_after: 1s}, {at: 8s, pause: owner-of(per_page/0), for: 9s}"),
                ("waits", "{at: 5s, kill: broker-1, restart_after: 4s}")):
            with open(f"{cls.folder}/{name}.yaml", "w", encoding="utf-8") as file:
                file.write(cls.SCENARIO.format(name=name, summary=f"The one that {name}.", fault=fault))
        cls.documents = {name: f"{cls.folder}/documents.{name}" for name in cls.formats() if name != "perfetto"}
        done = cls.run_wavetank("run", f"{cls.folder}/restarts.yaml", f"{cls.folder}/waits.yaml", "--seeds", str(cls.SEEDS),
                                "--failures", "", "--format", "github",
                                *(word for name, path in cls.documents.items() for word in (f"--{name}", path)),
                                GITHUB_STEP_SUMMARY=f"{cls.folder}/step.md")
        cls.terminal = done.stdout
        with open(cls.documents["json"], encoding="utf-8") as file:
            cls.results = json.load(file)

    @classmethod
    def run_wavetank(cls, *arguments, **environment):
        return Results.run_wavetank(*arguments, **environment)

    @classmethod
    def formats(cls):
        """The documents that `run` offers; events and rows of a single run are none for results."""
        offered = re.findall(r"--(\w+) FILE +Writes? ", cls.run_wavetank("run", "--help-all").stdout)
        return [name for name in offered if name not in ("trace", "rows", "calibrate")]

    def read(self, name):
        with open(self.documents.get(name, f"{self.folder}/{name}"), encoding="utf-8") as file:
            return file.read()

    def expected(self, name):
        """Runs, failing runs, median and longest recovery, from the episodes alone."""
        runs = [run for run in self.results["runs"] if run["scenario"] == name]
        lengths = sorted(episode["total_ns"] / 1e9 for run in runs for episode in run["episodes"])
        return len(runs), sum(run["failing"] for run in runs), lengths[(len(lengths) + 1) // 2 - 1], lengths[-1]

    def assert_figures(self, seen, where):
        """`seen` by scenario; lengths are numbers of seconds or texts such as "1.23 s", which have three digits."""
        def number(value):
            if not isinstance(value, str):
                return value
            figure, unit = value.removeprefix("> ").split()
            return float(figure) * {"s": 1, "ms": 1e-3, "us": 1e-6}[unit]

        self.assertEqual(set(seen), {"restarts", "waits"}, where)
        for name, figures in seen.items():
            runs, failing, median, longest = self.expected(name)
            self.assertEqual([int(figure) for figure in figures[:2]], [runs, failing], where)
            for told, length in zip(figures[2:], (median, longest)):
                self.assertAlmostEqual(number(told) / length, 1, delta=0.006, msg=f"{where}: {name}")

    def test_the_scenarios_are_what_this_test_needs(self):
        several = [run for run in self.results["runs"] if len(run["episodes"]) > 1]
        self.assertEqual({run["scenario"] for run in several}, {"restarts"}, "one picked of each would tell another median")
        without = {run["scenario"] for run in self.results["runs"] for episode in run["episodes"] if episode["disturbance"]}
        self.assertEqual(without, {"waits"})
        for name in ("restarts", "waits"):
            self.assertEqual(self.expected(name)[:2], (self.SEEDS, self.SEEDS))

    def test_every_document_has_the_figures_of_the_runs(self):
        cells = r"\| ✗ (\w+) \| (\d+) \| (\d+) \| ([^|]+) \| ([^|]+) \|"
        readers = {
            "json": lambda text: {s["name"]: (s["runs"], s["failing"], s["recovery"]["quantiles"][0]["value_ns"] / 1e9,
                                              s["recovery"]["max_ns"] / 1e9) for s in json.loads(text)["scenarios"]},
            "junit": self.from_junit,
            "html": self.from_page,
            "csv": self.from_csv,
            "openmetrics": self.from_metrics,
            "prometheus": self.from_metrics,
        }
        self.assertEqual({*readers, "perfetto"}, set(self.formats()), "a new document needs a reader here")
        for name, figures_of in readers.items():
            self.assert_figures(figures_of(self.read(name)), name)
        row = r"(?m)^ *✗ (\w+) +(\d+) +(\d+)  +(.+?)  +(.+?)  "
        for where, text, pattern in (("terminal", self.terminal, row), ("step.md", self.read("step.md"), cells)):
            self.assert_figures({name: figures for name, *figures in re.findall(pattern, text)}, where)

    @staticmethod
    def from_junit(text):
        root = xml.etree.ElementTree.fromstring(text)
        return {suite.get("name"): (int(suite.get("tests")) - int(suite.get("skipped", 0)), suite.get("failures"))
                for suite in root}

    @staticmethod
    def from_page(text):
        table = text.split('id="scenarios"')[1].split("<tbody>")[1].split("</tbody>")[0]
        rows = [re.findall(r"<t[hd][^>]*>(?:<span[^>]*>)?([^<]*)", row) for row in table.split("</tr>") if "<th" in row]
        return {row[0]: (row[2], row[3], row[4], row[6]) for row in rows}

    @staticmethod
    def from_csv(text):
        rows = list(csv.DictReader(text.splitlines()))
        figures = {}
        for name in {row["scenario"] for row in rows}:
            lengths = sorted(float(row["total_s"]) for row in rows if row["scenario"] == name)
            runs = len({row["seed"] for row in rows if row["scenario"] == name})
            failing = len({row["seed"] for row in rows if row["scenario"] == name and float(row["total_s"]) > 1})
            figures[name] = (runs, failing, lengths[(len(lengths) + 1) // 2 - 1], lengths[-1])
        return figures

    @staticmethod
    def from_metrics(text):
        def of(metric, more=""):
            return dict(re.findall(rf'(?m)^{metric}{{scenario="(\w+)",path="[^"]*"{more}}} (\S+)', text))

        figures = [of("wavetank_runs"), of("wavetank_failing_runs"), of("wavetank_recovery_seconds", ',quantile="0.5"'),
                   of("wavetank_recovery_max_seconds")]
        return {name: [float(figure[name]) for figure in figures] for name in figures[0]}

    def test_every_summary_says_the_same(self):
        verdict, lead = self.results["summary"]
        self.assertEqual(verdict, "Failed.")
        self.assertRegex(lead, r"^(All|Of) \d+ scenarios")
        self.assertEqual(self.results["answer"][0], lead)
        self.assertTrue(self.terminal.count("\nFAILED\n") == 1 and self.results["verdict"] == "failed", self.terminal)
        for name, text in (("html", self.read("html")), ("step.md", self.read("step.md")), ("terminal", self.terminal)):
            plain = re.sub(r"\\(\W|_)", r"\1", html.unescape(re.sub("</?code>", "`", " ".join(text.split()))))
            plain = re.sub(r"Remedy \(\S+\):", "Remedy:", plain)  # only the terminal has the scenario's line
            for sentence in self.results["answer"]:
                # A section's title stands before its first sentence.
                self.assertIn(re.sub("^(restarts|waits): ", "", sentence), plain, name)

    def test_a_quantile_of_too_few_recoveries_is_not_shown(self):
        self.assertIn("too few runs", self.read("html"))
        self.assertNotIn('quantile="0.99"', self.read("openmetrics"))

    def test_every_word_that_the_page_explains_is_known_to_the_program(self):
        words = set(re.findall(r'data-word="([^"]+)"', self.read("html")))
        self.assertLessEqual({"losses", "recovery", "catch up", "alignment", "failed"}, words)
        for word in sorted(words):
            done = self.run_wavetank("explain", word)
            self.assertIn(f"Report term: {word}\n", done.stdout, done.stderr)

    def test_minutes_a_year_are_those_of_all_recoveries(self):
        table = self.read("html").split('id="year"')[1].split("</table>")[0]
        for name in ("restarts", "waits"):
            lengths = [e["total_ns"] / 1e9 for run in self.results["runs"] if run["scenario"] == name for e in run["episodes"]]
            cells = re.search(rf"{name}</th>(?:<td[^>]*>[^<]*</td>){{3}}<td[^>]*>([\d.]+)</td><td[^>]*>([\d.]+) ", table)
            for told, seconds in zip(cells.groups(), (sum(lengths), sum(max(length - 1, 0) for length in lengths))):
                self.assertAlmostEqual(float(told) / (seconds / len(lengths) * 365.25 / 14 / 60), 1, delta=0.006)

    def test_a_history_and_a_trace_have_the_same_recoveries(self):
        database = f"{self.folder}/history.sqlite"
        Results.run_wavetank("history", "add", self.documents["json"], "--db", database, "--build", "one")
        shown = Results.run_wavetank("history", "show", "--db", database).stdout
        both = {name: self.expected(name) for name in ("restarts", "waits")}
        for name in ("restarts", "waits"):
            figures = re.search(rf"{name}: 1 build\n.*\n  one +(\d+) +(\d+) +(\S+ \w+) +too few runs +(\S+ \w+)", shown).groups()
            self.assert_figures({**both, name: figures}, shown)
        page = f"{self.folder}/trends.html"
        Results.run_wavetank("report", self.documents["json"], "--history", database, "-o", page)
        with open(page, encoding="utf-8") as file:
            text = file.read()
        table = self.from_page(text)
        for name in ("restarts", "waits"):
            trend = text.split('id="history"')[1].split(f"<h3>{name}</h3>")[1].split("<tbody>")[1].split("</tbody>")[0]
            cells = re.findall(r"<td[^>]*>([^<]*)</td>", trend)
            self.assertEqual((cells[0], cells[1], cells[2], cells[4]), table[name], "one page, one median")
        one = self.run_wavetank("run", f"{self.folder}/waits.yaml", "--failures", "", "--perfetto", f"{self.folder}/trace")
        self.assertEqual(one.returncode, 1, one.stderr)
        with open(f"{self.folder}/trace", encoding="utf-8") as file:
            lengths = [event["dur"] / 1e6 for event in json.load(file)["traceEvents"]
                       if event["ph"] == "X" and event["name"].startswith("recovery after")]
        first = next(run for run in self.results["runs"] if run["scenario"] == "waits")
        self.assertEqual([round(length * 1e9) for length in lengths], [e["total_ns"] for e in first["episodes"]])


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
