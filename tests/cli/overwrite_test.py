#!/usr/bin/env python3
"""No output replaces an input, and a failed write is reported. Usage: overwrite_test.py BINARY CATALOGUE."""

import os
import re
import resource
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from full_check import by_size

BINARY = os.path.abspath(sys.argv[1])
RESPONSES = Path(__file__).resolve().parents[1] / "engine/flink/imports/steady"
JOB = "job: {sources: {in: {partitions: 1}}, sinks: {out: {from: in, partitions: 1}}}\n"
FILES = {
    "events.csv": "key,time\na,1714564800\nb,1714564801\n",
    "copy.csv": "key,time\na,1714564800\nb,1714564801\n",
    "app.conf": "group.id = 'a'\nspark.executor.cores = 1\nbroker_url = 'redis://'\n",
    "base.txt": "version: 2\nsystem: barrier\nassume: idle\nname: base\n" + JOB,
    "job.yaml": "version: 2\nname: job\nextends: base.txt\nworkload: {file: events.csv}\n",
    "spark.json": "version: 2\nassume: idle\nname: spark\nsystem: spark\nworkload: {rate: 1/s, linger: 500ms}\n" + JOB,
}
SCENARIO = ["events.csv", "base.txt", "job.yaml"]
FAILING = "job.yaml --set expect.results=9"

# For each command with an option of the type FILE: quick arguments, and the files that it then reads.
COMMANDS = {
    "run": ("job.yaml --baseline r.json", [*SCENARIO, "r.json"]),
    "explore": ("job.yaml --runs 1 --no-faults", SCENARIO),
    "sweep": ("job.yaml --at checkpoint.completed --set engine.checkpoint.interval=500ms", SCENARIO),
    "shrink": (FAILING + " --runs 2", SCENARIO),
    "compare": ("job.yaml --vary cluster.workers.count=2,3 --seeds 1", SCENARIO),
    "tune": ("spark.json --param spark.trigger=8s --runs 2 --subject-to 'latency.p99 < 1ms'", ["spark.json"]),
    "report": ("r.json --history h.sqlite", ["r.json", "h.sqlite"]),
    "history add": ("r.json --db h.sqlite", ["r.json"]),
    "history show": ("--db h.sqlite", ["h.sqlite"]),
    "import flink": ("responses --no-trial", ["responses/job.json"]),
    "import kafka-streams": ("app.conf --set workload.rate=9/s --set job.state=0B", ["app.conf"]),
    "import kafka-consumer": ("app.conf --set workload.rate=9/s", ["app.conf"]),
    "import spark": ("app.conf --set workload.rate=9/s --set job.state=0B", ["app.conf"]),
    "import celery": ("app.conf --set workload.rate=9/s --set celery.task.duration=1s", ["app.conf"]),
    "verify": ("--input events.csv --output copy.csv --id key", ["events.csv", "copy.csv"]),
}


def file_options(*command):
    """The options of the type FILE, by command, from the help."""
    text = subprocess.run([BINARY, *command, "--help-all"], capture_output=True, text=True, check=True).stdout
    options = re.findall(r"^ +(?:-\w, ?)? *(--[a-z-]+) FILE", text, re.M)
    found = {" ".join(command): options} if options else {}
    if re.search(r"Usage: .* COMMAND", text):
        for inner in re.findall(r"^  ([a-z][a-z-]*) {2,}[A-Z]", text, re.M):
            found |= file_options(*command, inner)
    return found


def allow_few_bytes():
    resource.setrlimit(resource.RLIMIT_FSIZE, (20, 20))


class Overwrite(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in FILES.items():
            (self.folder / name).write_text(text)
        shutil.copytree(RESPONSES, self.folder / "responses")
        self.wavetank("run job.yaml --json r.json", 0)
        self.wavetank("history add r.json --db h.sqlite", 0)

    def wavetank(self, line, code=None, **options):
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "stdin": subprocess.DEVNULL, **options}
        done = subprocess.run([BINARY, *shlex.split(line)], cwd=self.folder, text=True, check=False, **options)
        if code is not None:
            self.assertEqual(done.returncode, code, f"{line}\n{done.stdout}{done.stderr}")
        return done

    def contents(self):
        return {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

    def assert_refused(self, line, message="would overwrite an input file", **options):
        before = self.contents()
        self.assertIn(message, self.wavetank(line, 2, **options).stderr, line)
        self.assertEqual(self.contents(), before, line)

    def assert_write_fails(self, line, *names):
        before = self.contents()
        done = self.wavetank(line, 3, preexec_fn=allow_few_bytes)
        for name in names:
            self.assertRegex(done.stderr, f"cannot write {name}.*: File too large", line)
        self.assertEqual(self.contents(), before, line)

    def names_of(self, file):
        """Other names, with an extension that `report -o` knows."""
        soft, hard = self.folder / "soft.html", self.folder / "hard.html"
        for link in (soft, hard):
            link.unlink(missing_ok=True)
        soft.symlink_to(file)
        hard.hardlink_to(self.folder / file)
        return ["soft.html", "responses/../hard.html"]

    def check_command(self, command, options):
        arguments, inputs = COMMANDS[command]
        line = f"{command} {arguments}"
        outputs = []
        for option in options:
            if "would overwrite" in self.wavetank(f"{line} {option} {self.names_of(inputs[0])[0]}").stderr:
                outputs.append(option)
            else:
                self.wavetank(f"{line} {option} new.html")
                self.assertFalse((self.folder / "new.html").exists(), f"declare {option} with add_output()")
        for file in inputs:
            names = self.names_of(file)
            # The loop above has tried a symbolic link.
            for name in by_size(quick=names[1:], full=names):
                for option in outputs:
                    self.assert_refused(f"{line} {option} {name}")
        # `report -o x.html` is the same output as --html.
        together = [option for option in outputs if (command, option) != ("report", "--output")]
        names = [f"earlier{option}" for option in together]
        for name in names:
            (self.folder / name).write_text("" if name == "earlier--output" else "earlier")
        if together:
            pairs = " ".join(f"{option} {name}" for option, name in zip(together, names, strict=True))
            self.assert_write_fails(f"{line} {pairs}", *names)
        return outputs

    def test_every_option_of_every_command_spares_inputs_and_reports_a_failed_write(self):
        found = file_options()
        # `test` needs Kafka to write anything, but refuses an output before that.
        (self.folder / "app").write_text("mine")
        for option in set(found.pop("test")) & {
            "--json",
            "--junit",
            "--html",
            "--csv",
            "--prometheus",
            "--openmetrics",
        }:
            for name in "app", "events.csv":
                self.assert_refused(f"test --input in=events.csv {option} {name} -- ./app")
        self.assertEqual(set(found), set(COMMANDS), "add the command to COMMANDS")
        for command, options in found.items():
            with self.subTest(command=command):
                outputs = self.check_command(command, options)
                self.assertLessEqual({"--json", "--html", "--rows", "--trace"} & set(options), set(outputs))

    def test_outputs_without_an_option_of_their_own_report_a_failed_write(self):
        self.assert_write_fails("init new.yaml", "new.yaml")
        self.assert_write_fails(f"run {FAILING}", "wavetank-failures/job-seed-1.yaml")
        self.assert_write_fails("import flink responses --no-trial -o new.yaml --save saved", "saved/")

    def test_inputs_from_standard_input_settings_and_saved_results_are_spared(self):
        with open(self.folder / "r.json", encoding="utf-8") as results:
            self.assert_refused("report - --html r.json", stdin=results)
        self.assert_refused("run job.yaml --set workload.file=copy.csv --rows copy.csv")
        self.assert_refused("verify job.yaml --input in=events.csv --output out=copy.csv --csv copy.csv")
        self.assert_refused("verify job.yaml --input in=events.csv --output out=copy.csv --csv base.txt")
        self.wavetank(f"run {FAILING} --json r.json", 1)
        self.assert_refused("run --failed r.json --junit r.json")
        self.assert_refused("run --failed r.json --csv events.csv")

    def test_a_scenario_is_replaced_only_by_the_command_that_wrote_it(self):
        for line in ("import flink responses --no-trial -o", f"shrink {FAILING} --runs 2 -o"):
            self.assert_refused(f"{line} spark.json", "already exists")
            for _ in range(2):
                self.wavetank(f"{line} {line.split()[0]}.yaml", 0)
        self.assert_refused("report r.json --html job.yaml")

    def test_a_shrunk_scenario_replaces_no_data_and_no_edited_file(self):
        line = f"shrink {FAILING} --runs 2 -o"
        self.assert_refused(f"{line} copy.csv", "already exists")
        self.wavetank(f"{line} small.yaml", 0)
        with open(self.folder / "small.yaml", "a", encoding="utf-8") as shrunk:
            shrunk.write("# my note\n")
        self.assert_refused(f"{line} small.yaml", "already exists")

    def test_an_edited_reproducer_is_kept_when_its_failure_recurs(self):
        line = f"run {FAILING} --shrink"
        for _ in range(2):
            self.wavetank(line, 1)
        kept = list((self.folder / "wavetank-failures").iterdir())
        self.assertEqual(len(kept), 2)
        for path in kept:
            path.write_text("# my note\n" + path.read_text())
        self.wavetank(line, 1)
        self.assertTrue(all(path.read_text().startswith("# my note") for path in kept))

    def test_the_files_that_the_section_real_names_are_inputs(self):
        files = "app", "settings.json", "ca.pem", "query", "lib/a"
        (self.folder / "bin/lib").mkdir(parents=True)
        for name in *files, "other.py":
            (self.folder / "bin" / name).write_text("mine")
        real = (
            "{directory: bin, worker: {command: [sh, -c, './app --config=settings.json -cp b:lib/a'], env: [CA=ca.pem]}"
        )
        (self.folder / "real.yaml").write_text(FILES["job.yaml"] + f"real: {real}, verify: {{sql: query}}}}\n")
        for name in *files, "other.py":
            self.assert_refused(f"run real.yaml --json bin/{name}")

    def test_no_report_or_reproducer_has_the_values_of_environment_variables(self):
        real = (
            'real: {worker: {command: [app], env: [A=hunter2]}, service: {command: [db], env: ["B=hunter\\x32 \'"]}}\n'
        )
        (self.folder / "real.yaml").write_text(FILES["job.yaml"] + real)
        reports = "--json out.json --html out.html"
        for command in (
            "run --junit out.xml",
            "sweep --at checkpoint.completed --set engine.checkpoint.interval=500ms --max-fail 1",
            "compare --seeds 1 --vary cluster.workers.count=2,3",
        ):
            name, options = command.split(" ", 1)
            for setting in "real.database.env=[C=hunter2]", "real.database={command: [db], env: [C=hunter2]}":
                done = self.wavetank(f"{name} real.yaml {options} {reports} --set expect.results=9 --set '{setting}'")
                self.assertIn(done.returncode, (0, 1), done.stderr)
                written = "".join(path.read_text() for path in self.folder.glob("out.*"))
                self.assertNotIn("hunter", done.stdout + done.stderr + written, command)
        kept = "".join(path.read_text() for path in (self.folder / "wavetank-failures").iterdir())
        self.assertIn("C=(hidden)", kept)
        self.assertNotIn("hunter", kept)
        self.wavetank("run wavetank-failures/job-seed-1.yaml", 1)

    def test_a_reproducer_that_is_run_stays_as_it_is(self):
        self.wavetank(f"run {FAILING}", 1)
        with open(self.folder / "wavetank-failures/job-seed-1.yaml", "a", encoding="utf-8") as reproducer:
            reproducer.write("# my note\n")
        before = self.contents()
        self.wavetank("run wavetank-failures --seed 1", 1)
        self.assertEqual(self.contents(), before)
        for _ in range(2):
            self.wavetank("shrink wavetank-failures --runs 2", 0)
        self.assertEqual(len(list((self.folder / "wavetank-failures").iterdir())), 2)

    def test_two_outputs_need_two_files(self):
        self.assert_refused("run job.yaml --json out --rows ./out", "both write")
        self.wavetank("run job.yaml --json /dev/null --rows /dev/null", 0)

    def test_earlier_results_are_replaced_also_in_a_folder_of_scenarios(self):
        self.wavetank("run . --json r.json", 0)

    def test_rows_and_traces_fail_like_reports(self):
        for option in ("--rows", "--trace"):
            done = self.wavetank(f"run job.yaml {option} /dev/full", 3)
            self.assertIn("cannot write /dev/full: No space", done.stderr)
            self.assertIn("Is a directory", self.wavetank(f"run job.yaml {option} responses", 3).stderr)

    def test_rows_reach_standard_output_once(self):
        self.wavetank("run job.yaml --rows rows.csv --check-determinism 100%", 0)
        rows = (self.folder / "rows.csv").read_text()
        self.assertEqual(len(rows.splitlines()), 3)
        for options in ("--rows -", "--rows /dev/stdout", "--no-fork --rows -"):
            self.assertEqual(self.wavetank(f"run job.yaml {options}", 0).stdout.count(rows), 1)
        with open(self.folder / "log", "w", encoding="utf-8") as log:
            self.assertIn("PASSED", self.wavetank("run job.yaml --rows /dev/stdout", 0, stdout=log).stderr)
        self.assertEqual((self.folder / "log").read_text(), rows)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
