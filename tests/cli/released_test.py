#!/usr/bin/env python3
"""What a release wrote opens, whole. Usage: released_test.py BINARY CATALOGUE.

tests/released/COMMIT/ holds small files that each release wrote. Its commands.txt has commands that read those files,
each with its exit code; the first two releases share one such file.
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

from full_check import by_size
from own_cache import use_own_cache

RELEASED = Path(__file__).resolve().parents[1] / "released"
sys.dont_write_bytecode = True
sys.path.insert(0, str(RELEASED))
from unpack import unpack  # noqa: E402

BINARY, CATALOGUE = os.path.abspath(sys.argv[1]), os.path.abspath(sys.argv[2])
RELEASES = sorted(folder.name for folder in RELEASED.iterdir() if (folder / "history.sqlite.gz").exists())
FIRST_RELEASES = ("ded3c16", "15a7428")
# Sentences for people, which are worded anew each time that results are written.
SENTENCES = {"summary", "answer", "runs.reproduce", "scenarios.caveats", "runs.caveats", "key_figures.figures.text"}
# Figures of the recovery rule of release 0.2, which the later releases computed beside their own.
RETIRED = {"runs.legacy_episodes", "comparison.scenarios.legacy_recovery"}
# Members whose contents are migrated to `met` and to `remarks`.
SENTENCE_LISTS = ("notes", "hints", "doubts", "may_hide", "may_cause")
MOVED = {"exploration.meetings", *(f"verification.{owner}.{name}" for name in SENTENCE_LISTS
                                   for owner in ("inputs", "outputs", "outputs.source"))}
VERDICTS = (0, 1, 6)
QUICK = ("-j", "1", "--failures", "", "--no-margins", "--no-remedies")
# What 7f9db55 wrote in clear, and later releases hide when they read it.
LEAKED_SECRET = re.compile(r"(session=)?made-up-[\w-]+")

setUpModule = use_own_cache


def lines_of(path):
    return [line for line in path.read_text().splitlines() if not line.startswith("#")]


def quick_lines(lines):
    """A gate on edited files simulates the usual failures, and reads the same baseline as the gate before it.
    Margins and remedies read no stored file."""
    for line in lines:
        if not line.startswith("wavetank run "):
            yield line
        elif "edited/" not in line:
            yield line if "--remedies" in line else line.replace(" run ", " run --no-margins --no-remedies ", 1)


def codes_of(expected):
    return VERDICTS if str(expected).strip() == "verdict" else (int(expected),)


def results_of(release):
    """The file with the simulated results from which the release also wrote its CSV, its JUnit XML and its history."""
    return {"7f9db55": "baseline.json", "ae388e6": "gate/baseline.json"}.get(release, "results.json")


def differences(old, new, path=""):
    """Where `new` lacks or changes something of `old`. It may have more members."""
    if isinstance(old, dict) and isinstance(new, dict):
        for name, value in old.items():
            place = f"{path}.{name}".lstrip(".")
            if place in RETIRED | MOVED:
                continue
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
        unpack(RELEASED / release, self.folder)

    def wavetank(self, code, *arguments):
        done = subprocess.run([BINARY, *arguments], capture_output=True, text=True, cwd=self.folder, timeout=300,
                              check=False, env=dict(os.environ, WAVETANK_CATALOG=CATALOGUE))
        self.assertIn(done.returncode, codes_of(code), f"{arguments}\n{done.stdout}{done.stderr}")
        return done

    def document(self, name):
        return json.loads((self.folder / name).read_text())

    def history_version(self):
        with closing(sqlite3.connect(self.folder / "history.sqlite")) as connection:
            return connection.execute("PRAGMA user_version").fetchone()[0]

    def files(self):
        return {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

    def test_the_retired_key_is_accepted(self):
        self.copy_of("ded3c16")
        self.wavetank(0, "validate", "job.yaml", "--set", "engine.deployment.avoid=2min")

    def test_the_files_of_the_first_releases_open_and_only_adding_writes(self):
        for release in FIRST_RELEASES:
            self.copy_of(release)
            for line in lines_of(RELEASED / "commands.txt"):
                command, code = line.split("#")
                with self.subTest(release=release, command=command):
                    before = self.files()
                    self.wavetank(code, *shlex.split(command)[1:])
                    self.assertEqual(self.files() != before, "history add" in command)

    def test_the_files_of_each_later_release_open(self):
        for release in sorted(set(RELEASES) - set(FIRST_RELEASES)):
            self.copy_of(release)
            lines = lines_of(RELEASED / release / "commands.txt")
            for line in by_size(quick=quick_lines(lines), full=lines):
                command, code = line.rsplit("#", 1)
                with self.subTest(release=release, command=command):
                    done = subprocess.run(["bash", "-c", shlex.quote(BINARY) + command.removeprefix("wavetank")],
                                          capture_output=True, text=True, cwd=self.folder, timeout=300, check=False,
                                          env=dict(os.environ, WAVETANK_CATALOG=CATALOGUE))
                    self.assertIn(done.returncode, codes_of(code), done.stdout + done.stderr)

    def test_a_reproducer_fails_as_it_did(self):
        for release in RELEASES:
            self.copy_of(release)
            for file in self.folder.glob("failures/*.yaml"):
                with self.subTest(release=release, file=file.name):
                    self.wavetank(1, "run", file, *QUICK, "--json", "again.json")
                    violated = {finding["invariant"] for run in self.document("again.json")["runs"]
                                for finding in run["findings"] if finding["verdict"] == "violated"}
                    self.assertEqual(violated, set(re.findall(r"(?m)^  violated: (.*)", file.read_text())))

    def test_a_corpus_file_runs_with_the_defaults_of_its_release(self):
        for release in RELEASES:
            self.copy_of(release)
            for file in self.folder.glob("corpus/*/*.yaml"):
                with self.subTest(release=release, file=file.name):
                    text = re.sub(r"(?m)^#.*\n", "", file.read_text())
                    system = "" if "\nsystem:" in text else "system: barrier\n"
                    (self.folder / "stated.yaml").write_text(f"{text}assume: idle\n{system}")
                    digests = []
                    for each in file, "stated.yaml":
                        self.wavetank("verdict", "run", each, "--seed", "1", *QUICK, "--json", "again.json")
                        digests.append(self.document("again.json")["runs"][0]["digest"])
                    self.assertEqual(*digests)

    def test_the_sentences_of_a_verification_become_its_remarks(self):
        self.copy_of("0356d57")
        results = self.document("verify.json")
        output = results["verification"]["outputs"][0]
        output.update(notes=["A note."], hints=["A hint."], doubts=["A doubt."])
        output["source"].update(notes=[], may_hide=["a guess"], may_cause=["another guess"])
        (self.folder / "older.json").write_text(json.dumps(results))
        again = json.loads(self.wavetank("verdict", "report", "older.json", "--format", "json").stdout)
        output = again["verification"]["outputs"][0]
        self.assertEqual([(each["kind"], each["text"]) for each in output["remarks"] + output["source"]["remarks"]],
                         [("note", "A note."), ("hint", "A hint."), ("doubt", "A doubt."), ("may_hide", "a guess."),
                          ("may_cause", "another guess.")])

    def test_a_tuning_without_a_decision_gets_one_from_its_recommendation(self):
        self.copy_of("15a7428")
        tuning = self.document("tune.json")
        recommendation = tuning["recommendation"]
        for kind, code, word in ("met", 0, "DECIDED"), ("undecided", 6, "UNDECIDED"):
            recommendation["fresh"]["limits"] = [{"text": "output_gap < 9s", "kind": kind, "reason": "8 s"}]
            (self.folder / "older.json").write_text(json.dumps(tuning))
            text = self.wavetank(code, "report", "older.json").stdout
            self.assertIn(f"\n{word}: engine.checkpoint.interval: {recommendation['fresh']['values'][0]}", text)
            for sentence in recommendation["words"]:
                self.assertIn(sentence, " ".join(text.split()))

    def test_a_red_gate_stores_the_undoing_as_its_first_remedy(self):
        self.copy_of("7f9db55")
        gate = ("run", "gate.yaml", "--seeds", "4", "-j", "1", "--failures", "", "--baseline", "baseline.json",
                "--set", "heartbeat.timeout=5min")
        self.wavetank(1, *gate, "--json", "new.json")
        undo = self.document("new.json")["runs"][0]["remedies"][0]
        self.assertEqual((undo["settings"], undo["configuration"]),
                         (["engine.heartbeat.timeout=50s"], ["heartbeat.timeout: 50000"]))
        self.wavetank(0, *gate, "--set", *undo["settings"])
        self.wavetank(6, "report", "gated.json", "--baseline", "baseline.json", "--json", "again.json")
        stored, again = ([run["remedies"] for run in self.document(name)["runs"]]
                         for name in ("gated.json", "again.json"))
        self.assertEqual(list(differences(stored, again)), [])

    def test_the_recipe_of_a_release_is_read(self):
        self.copy_of("ae388e6")
        self.wavetank(0, "validate", "shop/all-keys.yaml", "shop/scenario.yaml")
        (self.folder / "shop/lists.yaml").write_text("unknown: key\n")
        self.assertIn("lists.yaml", self.wavetank(2, "validate", "shop/all-keys.yaml", "shop/scenario.yaml").stderr)

    def test_a_stored_tuning_of_another_system_shows_its_recommendation(self):
        self.copy_of("feebe2a")
        text = self.wavetank(0, "report", "tune-spark.json", "--html", "page.html").stdout
        self.assertIn("DECIDED: spark.trigger=1s", text)
        for report in (text, (self.folder / "page.html").read_text()):
            self.assertIn("--conf spark.network.timeout=120000ms", report)
        tuning = json.loads(self.wavetank(0, "report", "tune-spark.json", "--format", "json").stdout)
        stored = self.document("tune-spark.json")
        self.assertEqual(tuning["decision"]["reasons"], stored["recommendation"]["sentences"])
        for candidate, variant in zip(tuning["candidates"], stored["variants"], strict=True):
            self.assertEqual({metric["name"]: metric["estimate"]["value"] for metric in candidate["metrics"]},
                             {name: figure["mean"] for name, figure in variant["figures"].items()})
            self.assertIn(f"{variant['settings'][0]}: its guarantee is {variant['guarantee']}.", tuning["notes"])

    def test_results_keep_every_member_and_value(self):
        for release in RELEASES:
            self.copy_of(release)
            # The application's results of b55f6dc hold a password, which later releases hide when they read it.
            stored_files = self.folder.glob("*.json.gz" if release == "b55f6dc" else "**/*.json.gz")
            for name in [str(packed.relative_to(self.folder).with_suffix("")) for packed in stored_files]:
                if name == "tune-spark.json":  # It is converted to today's format; see the test above.
                    continue
                with self.subTest(release=release, file=name):
                    again = json.loads(self.wavetank(0, "report", name, "--exit-zero", "--format", "json").stdout)
                    # Of another system's tuning, `report` prints the member `tuning`.
                    stored = self.document(name)
                    if release == "7f9db55" and name in ("pipeline/results.json", "flink/results.json"):
                        for scenario in stored["scenarios"]:
                            scenario["text"] = LEAKED_SECRET.sub("(hidden)", scenario["text"])
                    # This search was interrupted after it had confirmed a failure. Its exit code is still 130.
                    if release == "7f9db55" and name == "shop/results.json":
                        stored["verdict"] = "failed"
                    self.assertEqual(list(differences(stored.get("tuning", stored), again)), [])
                    self.wavetank(0, "report", name, "--exit-zero", "--html", "page.html")

    def test_an_exploration_in_the_form_of_the_first_release_opens(self):
        self.copy_of("15a7428")
        results = self.document("explore.json")
        exploration = results["exploration"]
        del exploration["met"], exploration["places"]
        exploration.update(meetings=17, unmet=["checkpoint.unreadable"])
        (self.folder / "first.json").write_text(json.dumps(results))
        again = json.loads(self.wavetank(0, "report", "first.json", "--format", "json").stdout)["exploration"]
        self.assertEqual((len(again["met"]), again["unmet"][0]["event"]), (17, "checkpoint.unreadable"))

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
                self.wavetank(0, "report", results_of(release), "--exit-zero", "--junit", "again.xml")
                source = "remedies.json" if release == "b55f6dc" else results_of(release)
                self.wavetank(0, "report", source, "--exit-zero", "--csv", "again.csv")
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
            self.wavetank(code, "report", "changed.json")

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
