#!/usr/bin/env python3
"""What a release offered still works, and what it wrote still opens. Usage: released_test.py BINARY CATALOGUE.

tests/released/COMMIT/ holds small files that each release wrote, and the list of its names. Its commands.txt has
commands for those files, each with the exit code of that release; the first two releases share one such file.
tests/released/written_again.txt has the commands that write the JSON files again.
"""

import csv
import json
import os
import re
import shlex
import sqlite3
import subprocess
import sys
import tempfile
import unittest
import xml.etree.ElementTree
from contextlib import closing
from pathlib import Path

RELEASED = Path(__file__).resolve().parents[1] / "released"
sys.dont_write_bytecode = True
sys.path.insert(0, str(RELEASED))
import names  # noqa: E402

BINARY, CATALOGUE = os.path.abspath(sys.argv[1]), os.path.abspath(sys.argv[2])
RELEASES = sorted(folder.name for folder in RELEASED.iterdir() if (folder / "names.txt").exists())
FIRST_RELEASES = ("ded3c16", "15a7428")
# Sentences for people, which are worded anew each time that results are written.
SENTENCES = {"summary", "answer", "runs.reproduce", "scenarios.caveats", "runs.caveats"}
# Lists that are empty unless the runs give a reason.
OF_THE_RUN = {"notes", "caveats", "reasons"}
# What 7f9db55 wrote in clear, and later releases hide when they read it.
LEAKED_SECRET = re.compile(r"(session=)?made-up-[\w-]+")


def lines_of(path):
    return [line for line in path.read_text().splitlines() if not line.startswith("#")]


def results_of(release):
    """The file with the simulated results from which the release also wrote its CSV, its JUnit XML and its history."""
    return {"7f9db55": "baseline.json", "ae388e6": "gate/baseline.json"}.get(release, "results.json")


def emptied_members(old, new):
    """The members that `old` fills and `new` does not."""
    emptied = set(names.filled_members(old)) - set(names.filled_members(new))
    return sorted(name for name in emptied if name.split(".")[-1] not in OF_THE_RUN)


def differences(old, new, path=""):
    """Where `new` lacks or changes something of `old`. It may have more members."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            place = f"{path}.{name}".lstrip(".")
            if name not in new:
                yield f"{place} is gone"
            elif place not in SENTENCES:
                yield from differences(value, new[name], place)
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for one, other in zip(old, new, strict=True):
            yield from differences(one, other, path)
    elif old != new:
        yield f"{path}: {old!r} became {new!r}"


class Released(unittest.TestCase):
    def copy_of(self, release):
        """Makes a fresh copy of the release's files the working directory of the following commands."""
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="wavetank-released-")))
        names.unpack(RELEASED / release, self.folder)

    def wavetank(self, code, *arguments):
        done = subprocess.run([BINARY, *arguments], capture_output=True, text=True, cwd=self.folder, timeout=300,
                              check=False, env=dict(os.environ, WAVETANK_CATALOG=CATALOGUE))
        self.assertEqual(done.returncode, code, f"{arguments}\n{done.stdout}{done.stderr}")
        return done

    def document(self, name):
        return json.loads((self.folder / name).read_text())

    def history_version(self):
        with closing(sqlite3.connect(self.folder / "history.sqlite")) as connection:
            return connection.execute("PRAGMA user_version").fetchone()[0]

    def files(self):
        return {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

    def test_no_released_name_disappears(self):
        offered = names.names(BINARY, CATALOGUE)
        for release in RELEASES:
            self.assertEqual(sorted(set(lines_of(RELEASED / release / "names.txt")) - offered), [], release)

    def test_the_retired_key_is_accepted(self):
        self.copy_of("ded3c16")
        self.wavetank(0, "validate", "job.yaml", "--set", "engine.deployment.avoid=2min")

    def test_each_command_exits_as_it_did_and_only_adding_writes(self):
        for release in FIRST_RELEASES:
            self.copy_of(release)
            for line in lines_of(RELEASED / "commands.txt"):
                command, code = line.split("#")
                with self.subTest(release=release, command=command):
                    before = self.files()
                    self.wavetank(int(code), *shlex.split(command)[1:])
                    self.assertEqual(self.files() != before, "history add" in command)

    def test_the_commands_of_each_later_release_exit_as_they_did(self):
        for release in sorted(set(RELEASES) - set(FIRST_RELEASES)):
            self.copy_of(release)
            for line in lines_of(RELEASED / release / "commands.txt"):
                command, code = line.rsplit("#", 1)
                with self.subTest(release=release, command=command):
                    done = subprocess.run(["bash", "-c", shlex.quote(BINARY) + command.removeprefix("wavetank")],
                                          capture_output=True, text=True, cwd=self.folder, timeout=300, check=False,
                                          env=dict(os.environ, WAVETANK_CATALOG=CATALOGUE))
                    self.assertEqual(done.returncode, int(code), done.stdout + done.stderr)

    def test_no_member_that_a_release_filled_is_empty_when_its_file_is_written_again(self):
        for line in lines_of(RELEASED / "written_again.txt"):
            release, stored, *command = shlex.split(line, comments=True)
            excepted = tuple(line.partition("#")[2].split())
            with self.subTest(line):
                self.copy_of(release)
                subprocess.run([BINARY, *command, "--json", "new.json"], cwd=self.folder, capture_output=True,
                               timeout=300, check=False)
                emptied = emptied_members(self.document(stored), self.document("new.json"))
                self.assertEqual([name for name in emptied if not name.startswith(excepted)], [])

    def test_a_member_counts_as_emptied_only_if_no_item_fills_it(self):
        old = {"runs": [{"remedies": [{"id": "spare"}], "advice": "wait", "limit": 0, "anchors": []}]}
        self.assertEqual(emptied_members(old, {"runs": [{"remedies": [], "advice": "", "limit": None}]}),
                         ["runs.advice", "runs.limit", "runs.remedies", "runs.remedies.id"])
        self.assertEqual(emptied_members(old, {"runs": [{"remedies": []}, *old["runs"]]}), [])

    def test_a_red_gate_stores_the_undoing_as_its_first_remedy(self):
        self.copy_of("7f9db55")
        gate = ("run", "gate.yaml", "--seeds", "4", "-j", "1", "--failures", "", "--baseline", "baseline.json",
                "--set", "heartbeat.timeout=5min")
        self.wavetank(1, *gate, "--json", "new.json")
        undo = self.document("new.json")["runs"][0]["remedies"][0]
        self.assertEqual((undo["settings"], undo["configuration"]),
                         (["engine.heartbeat.timeout=50s"], ["heartbeat.timeout: 50000"]))
        self.wavetank(0, *gate, "--set", *undo["settings"])
        self.wavetank(0, "report", "gated.json", "--baseline", "baseline.json", "--json", "again.json")
        self.assertEqual(*([run["remedies"] for run in self.document(name)["runs"]]
                           for name in ("gated.json", "again.json")))

    def test_a_built_in_scenario_that_passed_with_one_seed_passes_with_the_default_seeds(self):
        self.copy_of("ded3c16")
        run = ("run", "kafka-frozen-broker", "-j", "1", "--failures", "")
        self.wavetank(0, *run)
        self.wavetank(0, *run, "--seed", "9")
        # The limit still shows that the clients leave the broker before it resumes.
        self.wavetank(1, *run, "--seed", "1", "--set", "kafka.request_timeout=60s")

    def test_the_recipe_of_a_release_is_read(self):
        self.copy_of("ae388e6")
        self.wavetank(0, "validate", "shop/all-keys.yaml", "shop/scenario.yaml")
        (self.folder / "shop/lists.yaml").write_text("unknown: key\n")
        self.assertIn("lists.yaml", self.wavetank(2, "validate", "shop/all-keys.yaml", "shop/scenario.yaml").stderr)

    def test_a_stored_tuning_of_another_system_shows_its_recommendation(self):
        self.copy_of("feebe2a")
        text = self.wavetank(0, "report", "tune-spark.json", "--html", "page.html").stdout
        for report in (text, (self.folder / "page.html").read_text()):
            self.assertIn("Recommended: spark.trigger=1s", report)
            self.assertIn("--conf spark.network.timeout=120000ms", report)

    def test_results_keep_every_member_and_value(self):
        for release in RELEASES:
            self.copy_of(release)
            # The application's results of b55f6dc hold a password, which later releases hide when they read it.
            stored_files = self.folder.glob("*.json.gz" if release == "b55f6dc" else "**/*.json.gz")
            for name in [str(packed.relative_to(self.folder).with_suffix("")) for packed in stored_files]:
                with self.subTest(release=release, file=name):
                    again = json.loads(self.wavetank(0, "report", name, "--format", "json").stdout)
                    # Of another system's tuning, `report` prints the member `tuning`.
                    stored = self.document(name)
                    if release == "7f9db55" and name in ("pipeline/results.json", "flink/results.json"):
                        for scenario in stored["scenarios"]:
                            scenario["text"] = LEAKED_SECRET.sub("(hidden)", scenario["text"])
                    # This search was interrupted after it had confirmed a failure. Its exit code is still 130.
                    if release == "7f9db55" and name == "shop/results.json":
                        stored["verdict"] = "failed"
                    self.assertEqual(list(differences(stored.get("tuning", stored), again)), [])
                    self.wavetank(0, "report", name, "--html", "page.html")

    def test_an_exploration_in_the_form_of_the_first_release_opens(self):
        self.copy_of("15a7428")
        results = self.document("explore.json")
        exploration = results["exploration"]
        del exploration["met"], exploration["places"]
        exploration.update(meetings=17, unmet=["checkpoint.unreadable"])
        (self.folder / "first.json").write_text(json.dumps(results))
        again = json.loads(self.wavetank(0, "report", "first.json", "--format", "json").stdout)["exploration"]
        self.assertEqual((again["meetings"], again["unmet"][0]["event"]), (17, "checkpoint.unreadable"))

    def test_a_history_keeps_every_figure_when_it_is_shown_and_when_it_is_migrated(self):
        for release in RELEASES:
            with self.subTest(release=release):
                self.copy_of(release)
                original = (self.folder / "history.sqlite").read_bytes()
                version = self.history_version()
                self.wavetank(0, "history", "show", "--db", "history.sqlite", "--json", "shown.json")
                self.assertEqual(list(differences(self.document("trend.json"), self.document("shown.json"))), [])
                scenario = self.document(results_of(release))["scenarios"][0]["name"]
                build = next(trend["points"][-1]["build"] for trend in self.document("trend.json")["trends"]
                             if trend["scenario"] == scenario)
                self.wavetank(0, "history", "add", results_of(release), "--db", "history.sqlite", "--build", build)
                self.wavetank(0, "history", "show", "--db", "history.sqlite", "--json", "shown.json")
                self.assertEqual(list(differences(self.document("trend.json"), self.document("shown.json"))), [])
                backups = [path.read_bytes() for path in self.folder.glob("*.bak")]
                self.assertEqual(backups, [original] if self.history_version() != version else [])

    def test_csv_keeps_its_columns_and_junit_its_attributes(self):
        def attributes(name):
            root = xml.etree.ElementTree.parse(self.folder / name).getroot()
            return {(element.tag, attribute) for element in root.iter() for attribute in element.attrib}

        def rows(name):
            return list(csv.DictReader((self.folder / name).read_text().splitlines()))

        for release in RELEASES:
            with self.subTest(release=release):
                self.copy_of(release)
                self.wavetank(0, "report", results_of(release), "--junit", "again.xml")
                source = "remedies.json" if release == "b55f6dc" else results_of(release)
                self.wavetank(0, "report", source, "--csv", "again.csv")
                stored = Path(results_of(release)).parent
                old, new = rows(stored / "recoveries.csv"), rows("again.csv")
                self.assertEqual(list(differences(old, new)), [])
                self.assertLessEqual(attributes(stored / "results.xml"), attributes("again.xml"))
                # The second release moved columns of the first; its places are the ones that stay.
                if release != "ded3c16":
                    self.assertEqual(list(new[0])[:len(old[0])], list(old[0]))

    def test_exit_codes_keep_their_meaning(self):
        self.copy_of("15a7428")

        def verdict(code, outcome, conclusion, **suite):
            results = self.document("results.json")
            results["runs"][0]["outcome"] = outcome
            results["scenarios"][0]["conclusion"] = conclusion
            (self.folder / "changed.json").write_text(json.dumps(results | suite))
            self.wavetank(code, "report", "changed.json", "--fail-on-verdict")

        self.wavetank(0, "run", "job.yaml")
        self.wavetank(2, "run", "job.yaml", "--no-such-flag")
        verdict(1, "violated", "failed")
        verdict(3, "crashed", "failed")
        verdict(4, "nondeterministic", "failed")
        verdict(5, "held", "not_run", runs=[])
        verdict(6, "held", "inconclusive")
        verdict(130, "held", "passed", interrupted=True)

    def test_files_of_a_newer_version_are_refused_untouched(self):
        self.copy_of("15a7428")
        self.wavetank(0, "diff", "trace.jsonl", "trace.jsonl")
        for name, kind in (("results.json", "results"), ("tune.json", "tuning"), ("trace.jsonl", "trace")):
            path = self.folder / name
            path.write_text(path.read_text().replace(f"wavetank.{kind}/1", f"wavetank.{kind}/2"))
        with closing(sqlite3.connect(self.folder / "history.sqlite")) as connection:
            connection.execute("PRAGMA user_version = 99")
        before = self.files()
        for command in ("report results.json --json again.json", "report tune.json", "run --failed results.json",
                        "run job.yaml --baseline results.json", "history add results.json --db new.sqlite",
                        "history show --db history.sqlite", "history add sweep.json --db history.sqlite",
                        "report sweep.json --history history.sqlite", "diff trace.jsonl trace.jsonl"):
            with self.subTest(command=command):
                self.assertIn("newer version", self.wavetank(2, *command.split()).stderr)
                self.assertEqual(self.files(), before)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
