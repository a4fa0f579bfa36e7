#!/usr/bin/env python3
"""Each command that an answer prints repeats the figures beside it.

Usage: printed_commands_test.py BINARY CATALOGUE [TEST...]
"""

import html
import re
import shlex
import statistics
import subprocess
import xml.etree.ElementTree

from program_case import BINARY, ProgramCase, main

PASSED, FAILED = 0, 1
QUICK = ("-j", "1", "--no-margins", "--no-remedies", "--failures", "")
JOB = """version: 2
assume: idle
cluster: {workers: {count: 2}}
job:
  sources: {in: {partitions: 2}}
  operators: {count: {from: in, running_aggregate: {}}}
  sinks: {out: {from: count}}
workload: {rate: 5/s, duration: 70s}
failures: {restart_after: 3s}
"""
CRASH = "kill: any 1 of owner-of(*), restart_after: 3s"
ANY_PHASE = f"faults: [{{at: 5s, phase: any, {CRASH}}}]\n"
ENGINE = JOB + "system: barrier\nengine: {checkpoint: {interval: 10s}}\n"
SCENARIOS = {
    # The seeds differ in their duplicates.
    "repeats": JOB.replace("running_aggregate", "map") + ANY_PHASE + "system: kafka-consumer\n"
    "consumer: {auto_commit_interval: 10s, session_timeout: 10s}\nexpect: {guarantee: exactly_once}\n",
    "slow": ENGINE + ANY_PHASE + "expect: {recovery_time: 100ms, output_gap: 1s}\n",
    "passes": ENGINE + ANY_PHASE + "expect: {latency: {p50: 1min}}\n",
    # Only another phase comes close to the limit.
    "early": ENGINE + f"faults: [{{id: crash, on: {{event: checkpoint.completed, after: 1s}}, {CRASH}}}]\n"
    "expect: {output_gap: 25s}\n",
}
COMMAND = r"wavetank run [^\n]*"
FIGURE = r"(?:> )?(?:\d+ min(?: \d+ s)?|[\d.]+ [mu]?s\b|\d+(?:,\d{3})*)"
SECONDS = {"min": 60, "s": 1, "ms": 1e-3, "us": 1e-6}


def figures_of(run):
    """Times in seconds, under the names that answers give them."""
    consumer = run["consumer"]
    times = {"recovery time": max((each["total_ns"] for each in run["episodes"]), default=0),
             "output gap": consumer["longest_gap"]["length_ns"],
             **{f"latency {name}": consumer["latency"][f"{name}_ns"] for name in ("p50", "p99", "max")}}
    return {**{name: time / 1e9 for name, time in times.items()}, "recovery": times["recovery time"] / 1e9,
            "peak lag": run["peak_lag"], "losses": run["accounting"]["lost"],
            "started twice": run["accounting"]["started_twice"],
            "duplicates": max(finding["doubled"] for finding in run["findings"])}


def text_of(markup):
    return html.unescape(re.sub(r"<[^>]+>", "", re.sub(r"</(p|pre|code)>", "\n", markup)))


class Case(ProgramCase):
    def setUp(self):
        super().setUp()
        self.repeated = {}
        for name, text in SCENARIOS.items():
            (self.folder / f"{name}.yaml").write_text(f"{text}name: {name}\n")

    def answer(self, code, *words):
        """The answer without its line breaks, except for those around a command."""
        return re.sub(r"(wavetank run [^\n]*\n)|\s*\n\s*", lambda found: found[1] or " ", self.output(code, *words))

    def results_of(self, command):
        if command not in self.repeated:
            done = subprocess.run([BINARY, *shlex.split(command)[1:], *QUICK, "--json", "again.json"], cwd=self.folder,
                                  capture_output=True, text=True, check=False)
            self.assertIn(done.returncode, (PASSED, FAILED), command + done.stdout + done.stderr)
            self.repeated[command] = self.json_of("again.json")
        return self.repeated[command]

    def run_of(self, command):
        (run,) = self.results_of(command.strip())["runs"]
        return run

    def assert_figure(self, text, value):
        """`text` is `value`, rounded as answers round it."""
        parts = re.findall(r"([\d.]+) (min|[mu]?s)", text)
        if not parts:
            return self.assertEqual(text, f"{value:,}" if value or text != "–" else "–")
        shown = sum(float(number) * SECONDS[unit] for number, unit in parts)
        return self.assertAlmostEqual(shown, value, delta=1 if shown >= 60 else shown / 200, msg=text)

    def assert_figures(self, figures, command):
        self.assertTrue(figures, command)
        actual = figures_of(self.run_of(command))
        for name, text in figures:
            with self.subTest(figure=name, command=command):
                self.assert_figure(text, actual[name.lower()])

    def check_worse_runs(self, text):
        """Returns the commands that it has checked."""
        found = re.findall(rf"Worse with seed [^:]*: (.*?)\.\s+Repeat that run:\s*({COMMAND})", text)
        for figures, command in found:
            self.assert_figures(re.findall(rf"(?:^|, | and )([a-z][a-z\d ]*?) ({FIGURE})", figures), command)
        return {command for _, command in found}

    def check_failures(self, text):
        found = re.findall(rf"seed \d+: FAILED(.*?)Reproduce: ({COMMAND})", text, re.S)
        for failure, command in found:
            violated = [each for each in self.run_of(command)["findings"] if each["verdict"] == "violated"]
            self.assertTrue(violated, command)
            for finding in violated:
                self.assertIn(f"{finding['invariant']}: {finding['summary']}", " ".join(failure.split()))
        return {command for _, command in found}

    def check_tiles(self, markup, command):
        tiles = re.findall(r'<li class="tile.*?class="name"[^>]*>([^<]*).*?class="figure">([^<]*)', markup, re.S)
        self.assert_figures([(name, html.unescape(text)) for name, text in tiles], command)

    def check_view(self, markup):
        """The tiles, the timeline and the details of a scenario are those of its command, which this returns."""
        command = re.search(rf"(?:Reproduce|Repeat the worst run):\s*({COMMAND})", text_of(markup))[1]
        run = self.run_of(command)
        self.check_tiles(markup, command)
        self.assertRegex(markup, rf"Timeline of seed {run['seed']}\b")
        inputs = set(re.findall(r"([\d,]+) records(?: in,|<)", markup))
        self.assertEqual(inputs, {f"{run['counts']['input_records']:,}"})
        self.check_worse_runs(text_of(markup))
        return command

    def page(self):
        return (self.folder / "page.html").read_text()

    def rows(self):
        return re.split(r'<details class="row"', self.page().partition("</section>")[0])[1:]

    def assert_all_checked(self, text, checked):
        self.assertEqual(set(re.findall(COMMAND, text)), checked)


class Runs(Case):
    SUITE = ("run", "repeats.yaml", "slow.yaml", "passes.yaml", "--seeds", "2..7", *QUICK)

    def test_a_row_of_a_suite_is_one_run_in_every_medium(self):
        text = self.answer(FAILED, *self.SUITE, "--verbose", "--html", "page.html", "--junit", "r.xml",
                           "--json", "r.json")
        brief = self.output(FAILED, "report", "r.json")
        head, *table = re.search(r"^ +scenario .*\n(?:.+\n)+", brief, re.M)[0].splitlines()
        names = re.split(" {2,}", head.strip())
        shown = dict(re.findall(r"Repeat the shown run: (wavetank run (\w+)[^\n]*)", text))
        for line, row in zip(table, self.rows(), strict=True):
            cells = dict(zip(names, re.split(" {2,}", line[4:]), strict=True))
            command = self.check_view(row)
            self.assertEqual(shown[command], cells["scenario"])
            self.assertRegex(text, rf"(?s){cells['scenario']} +\d+ +\d+ [^✓✗]*? seed {self.run_of(command)['seed']}\b")
            self.assert_figures([(name, cells[name]) for name in names[4:] if name != "limit"], command)
            self.assert_figures(re.findall(r'"cell-name">([^<]*) </span><span class="figure">([^<]*)', row), command)
        worse = self.check_worse_runs(text)
        self.assertTrue(worse)
        self.assert_all_checked(text, worse | self.check_failures(text) | set(shown))
        for failure in xml.etree.ElementTree.parse(self.folder / "r.xml").findall(".//failure")[:2]:
            self.assertTrue(self.check_failures(failure.text))

    def test_the_brief_answer_tells_the_failure_of_its_row_and_hides_no_greater_harm(self):
        text = self.answer(FAILED, *self.SUITE, "--json", "r.json")
        figures = {(each["scenario"], figure["key"]): figure
                   for each in self.json_of("r.json")["key_figures"] for figure in each["figures"]}
        self.assertIn(figures["slow", "output_gap"]["command"], self.check_failures(text))
        self.assertIn(figures["repeats", "duplicated"]["command"], self.check_worse_runs(text))

    def test_the_page_of_a_scenario_is_one_run_also_at_another_phase(self):
        text = self.answer(PASSED, "run", "early.yaml", "--seed", "1", *QUICK, "--html", "page.html")
        command = self.check_view(self.page())
        self.assertIn("phase=any", command)
        self.assert_all_checked(text, set())
        self.assert_figures(re.findall(rf"✓ (output gap) ({FIGURE})", text), command)

    def test_the_counts_of_a_run_agree_with_its_lists(self):
        """A warm start has checkpoints before time 0, and a Flink job without slots restarts without deploying."""
        (self.folder / "flink.yaml").write_text(
            ENGINE.replace("barrier", "flink").replace("count: 2}", "count: 2, slots: 1}")
            + "name: flink\nstart: warm\nfaults: [{at: 5s, kill: worker-1, restart_after: 50s}]\n")
        self.answer(PASSED, "run", "flink.yaml", "--seed", "1", *QUICK, "--set", "workload.duration=2min",
                    "--set", "engine.slots.startup_time=0s",
                    "--html", "page.html", "--json", "r.json")
        (run,) = self.json_of("r.json")["runs"]
        counts = run["counts"]
        self.assertGreater(counts["restarts"], run["episodes"][0]["attempts"])
        self.assertEqual(set(re.findall(r"(\d+) restarts", self.page())), {str(counts["restarts"])})
        self.assertEqual(self.page().count(">✓ completed"), counts["checkpoints"])

    def test_the_rows_of_the_usual_failures(self):
        usual = ("run", "slow.yaml", "--usual-failures", "--only", "crash", "--seeds", "2..7", *QUICK)
        text = self.answer(FAILED, *usual, "--verbose", "--html", "page.html", "--json", "r.json")
        (row,) = self.rows()
        command = self.check_view(row)
        cells = re.findall(r'"cell-name">([^<]*) </span><span class="figure">(.*?)</span>', row)
        self.assertEqual(len(cells), 2)
        self.assertIn(f"Repeat the shown run: {command}", text)
        times = re.search(rf"✗ crash\D* ({FIGURE}) +({FIGURE})", text).groups()
        worse = self.check_worse_runs(text)
        # A row has the worst figures, which the limits apply to.
        printed = [(name.lower(), text_of(figure)) for name, figure in cells]
        for name, figure in printed + list(zip(("recovery", "output gap"), times, strict=True)):
            self.assert_figure(figure, max(figures_of(self.run_of(each))[name] for each in {command} | worse))
        self.assert_all_checked(text, {command} | worse | self.check_failures(text))
        # The worst recovery and the worst gap come from different runs, and neither is hidden.
        (scenario,) = self.json_of("r.json")["key_figures"]
        worst = {each["command"] for each in scenario["figures"] if each["key"] in ("recovery_time", "output_gap")}
        self.assertEqual(len(worst), 2)
        self.assertLessEqual(worst, {command} | worse)

    def test_the_decision_on_the_usual_failures(self):
        text = self.answer(FAILED, "run", "slow.yaml", "--usual-failures", "--only", "crash", "--seeds", "2", "-j", "1",
                           "--set", "expect={output_gap: 15s}")
        (command,) = re.findall(COMMAND, text)
        runs = self.results_of(command + " --only crash --seeds 2")["runs"]
        self.assert_figure(re.search(rf"Gain for [^:]*: output gap {FIGURE} → ({FIGURE})", text)[1],
                           max(figures_of(run)["output gap"] for run in runs))

    def test_the_gain_of_a_remedy(self):
        text = self.answer(FAILED, "run", "slow.yaml", "--seed", "1", "-j", "1", "--no-margins",
                           "--set", "expect={output_gap: 15s}")
        before, after, options = re.search(rf"output gap ({FIGURE}) → ({FIGURE}).*Try: (--set \S+)", text).groups()
        (command,) = re.findall(COMMAND, text)
        self.assert_figures([("output gap", before)], command)
        self.assert_figures([("output gap", after)], f"{command} {options}")


class Gate(Case):
    CONFIG = """parallelism.default: 2
execution.checkpointing.interval: 10s
high-availability.type: kubernetes
heartbeat.interval: 1s
heartbeat.timeout: 20s
"""

    def gate(self, job, *edit, faults=ANY_PHASE):
        (self.folder / "job.yaml").write_text(f"{job}{faults}name: job\nsystem: barrier\nflink_version: 2.0.0\n"
                                              "settings_from: config.yaml\n")
        (self.folder / "config.yaml").write_text(self.CONFIG)
        command = ("run", "job.yaml", "--seeds", "3..6", *QUICK)
        self.answer(PASSED, *command, "--json", "main.json")
        (self.folder / "config.yaml").write_text(self.CONFIG.replace(*edit))
        return self.answer(FAILED, *command, "--baseline", "main.json", "--html", "page.html", "--junit", "r.xml")

    def check_trial(self, text, title):
        (command,) = re.findall(COMMAND, text)
        runs = [figures_of(run) for run in self.results_of(command)["runs"]]
        means = re.search(rf"✗ {title} .*? → ({FIGURE}) +{FIGURE} → ({FIGURE})", text).groups()
        for name, mean in zip(("recovery", "output gap"), means, strict=True):
            self.assert_figure(mean, statistics.mean(run[name] for run in runs))

    def test_a_trial_that_is_no_usual_failure(self):
        job = JOB.replace("job:", "job:\n  busy: 60%").replace("70s", "30s")
        self.check_trial(self.gate(job, "timeout: 20s", "timeout: 3s", faults=""), "freeze of a worker for 5s")

    def test_a_trial_and_the_unchanged_figures_have_one_mark_each(self):
        self.check_trial(self.gate(JOB, "timeout: 20s", "timeout: 1min"), "silent machine")
        marked = [text_of(row) for row in re.findall(r"<tr>.*?</tr>", self.page(), re.S)
                  if "✗" in row or "✓ pass" in row]
        self.assertEqual([row for row in marked if re.match(r"(✗ )?(job|a crash)", row)], [])

    def test_the_tiles_are_those_of_the_command_below_them(self):
        self.gate(JOB, "timeout: 20s", "timeout: 1min")
        page = text_of(self.page())
        command = re.search(rf"These are the figures of seed [^:]*:\s*({COMMAND})", page)[1]
        self.check_tiles(self.page(), command)
        self.assertTrue(self.check_worse_runs(page))

    def test_a_failure_is_repeated_with_the_work_of_the_baseline(self):
        job = JOB.replace("job:", "job:\n  busy: 45%") + "expect: {recovery_time: 70s}\n"
        text = self.gate(job, "default: 2", "default: 1")
        summary, command = re.search(rf"Failed with \d of \d seeds: recovery-time: (.*?\)).*({COMMAND})", text).groups()
        self.assertIn("engine.costs.per_record", command)
        self.assertIn(summary, [finding["summary"] for finding in self.run_of(command)["findings"]])
        self.assertRegex(self.page(), rf"Timeline of seed {self.run_of(command)['seed']}\b")
        failure = xml.etree.ElementTree.parse(self.folder / "r.xml").find(".//failure")
        self.assertTrue(self.check_failures(failure.text))


class Choices(Case):
    def test_compare(self):
        text = self.answer(FAILED, "compare", "slow.yaml", "--vary", "engine.checkpoint.interval=5s,10s",
                           "--seeds", "2", "-j", "1")
        found = re.findall(rf"seed \d: recovery-time: (.*?) Reproduce: ({COMMAND})", text)
        self.assertEqual(len(found), 2)
        for summary, command in found:
            self.assertIn(summary, [finding["summary"] for finding in self.run_of(command)["findings"]])
        self.assert_all_checked(text, {command for _, command in found})

    def test_tune(self):
        text = self.answer(PASSED, "tune", "passes.yaml", "--param", "engine.checkpoint.interval=5s",
                           "--subject-to", "output_gap < 18s", "-j", "1", "--verbose")
        rows = {name: re.search(rf" {name} +({FIGURE}) +({FIGURE}) ", text.partition("Details")[2]).groups()
                for name in ("output gap", "fault-free latency p99")}
        columns = re.search(r" figure +(current|recommended) +(current|recommended) ", text).groups()
        found = re.findall(rf"worst runs of the (\w+) setting[^:]*: ({COMMAND})\s+({COMMAND})", text)
        self.assertEqual(len(found), 2)
        for setting, with_failure, fault_free in found:
            column = columns.index(setting)
            self.assert_figures([("output gap", rows["output gap"][column])], with_failure)
            self.assert_figures([("latency p99", rows["fault-free latency p99"][column])], fault_free)
        (report,) = re.findall(r"wavetank run \S+ --usual-failures[^\n]*", text)
        self.wavetank(PASSED, *shlex.split(report)[1:])
        self.assert_all_checked(text, {report} | {command for _, *commands in found for command in commands})


if __name__ == "__main__":
    main()
