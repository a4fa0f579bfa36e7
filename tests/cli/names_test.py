"""The alias `flink`, the common keys and the layout of the help. Usage: names_test.py PROGRAM CATALOGUE."""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(sys.argv[1]).resolve())
CATALOGUE = Path(sys.argv[2]).resolve()
SOURCE = Path(__file__).resolve().parents[2]
JOB = """version: 2
system: barrier
assume: idle
name: job
job:
  sources: {orders: {partitions: 2}}
  sinks: {copies: {from: orders}}
workload: {rate: 100/s, duration: 10s}
faults: [{at: 6s, kill: worker-1, restart_after: 1s}]
"""
FLINK = JOB.replace("barrier", "flink")


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def wavetank(self, words, code=0):
        done = subprocess.run([PROGRAM, *words.split()], cwd=self.folder, capture_output=True, text=True, check=False,
                              env={**os.environ, "WAVETANK_CATALOG": str(CATALOGUE)})
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def write(self, text):
        (self.folder / "job.yaml").write_text(text)


class Alias(Case):
    def digest(self, text, options=""):
        self.write(text)
        self.wavetank(f"run job.yaml --json results.json {options}")
        run = json.loads((self.folder / "results.json").read_text())["runs"][0]
        self.assertEqual(run["system"], "barrier")
        return run["digest"]

    def test_flink_is_barrier_with_the_profile_flink_2(self):
        expected = self.digest(JOB + "engine: {profile: flink-2}\n")
        self.assertNotEqual(self.digest(JOB), expected)
        self.assertEqual(self.digest(FLINK), expected)
        self.assertEqual(self.digest(JOB, "--set system=flink"), expected)
        self.assertEqual(self.digest(JOB + "engine: {profile: wavetank}\n", "--set system=flink"), expected)
        (self.folder / "base.yaml").write_text(JOB + "engine: {profile: wavetank}\n")
        self.assertEqual(self.digest("extends: base.yaml\nname: job\nsystem: flink\n"), expected)

    def test_another_flink_profile_is_kept(self):
        old = JOB + "engine: {profile: flink-1.12}\n"
        self.assertEqual(self.digest(old.replace("barrier", "flink")), self.digest(old))
        self.assertNotEqual(self.digest(old), self.digest(FLINK))

    def test_a_profile_that_is_not_flink_is_refused(self):
        self.write(FLINK + "engine: {profile: wavetank}\n")
        self.assertRegex(self.wavetank("validate job.yaml", 2), r"job.yaml:10:\d+: the system flink cannot have")
        self.write(FLINK)
        self.assertIn("use the system barrier", self.wavetank("validate job.yaml --set engine.profile=wavetank", 2))

    def test_compare_keeps_the_profile_of_the_alias(self):
        self.write(FLINK)
        text = self.wavetank("compare job.yaml --systems flink --vary workload.rate=50/s,80/s --seeds 1")
        self.assertIn("`job` (Flink", text)

    def test_init_writes_a_scenario_of_flink(self):
        self.wavetank("init job.yaml --system flink")
        self.assertIn("\nsystem: flink\n", (self.folder / "job.yaml").read_text())
        run = "run job.yaml --seed 1 --no-margins"
        self.assertIn("of Flink, ", self.wavetank(run))
        self.assertIn("of the `barrier` engine, ", self.wavetank(f"{run} --set system=barrier"))

    def test_the_alias_is_explained_suggested_and_in_the_schema(self):
        self.assertIn("`engine.profile` defaults to `flink-2`", self.wavetank("explain flink"))
        self.assertRegex(self.wavetank("explain system"), r"one of flink, kafka-streams, .*, barrier\n")
        self.write(JOB.replace("barrier", "flnk"))
        self.assertIn("did you mean 'flink'?", self.wavetank("validate job.yaml", 2))
        schema = json.loads(self.wavetank("schema"))
        self.assertEqual(schema["anyOf"][0]["properties"]["system"]["allOf"][0]["enum"], ["flink", "barrier"])

    def test_a_key_has_the_default_that_a_file_of_flink_gets(self):
        self.assertIn("  Default: 50s\n  With `system: barrier`, the default is `5s`.\n",
                      self.wavetank("explain engine.heartbeat.timeout"))
        self.assertIn("  Default: 15min\n  With `assume: idle`, the default is `1h`.",
                      self.wavetank("explain engine.transaction_timeout"))
        self.assertIn("  Default: 40%\n", self.wavetank("explain job.busy"))


def common_keys():
    source = (SOURCE / "engine/registry/built_in.cc").read_text()
    return re.findall(r'"([^"]+)"', re.search(r"kCommonKeys\[\] = \{(.*?)\};", source, re.DOTALL)[1])


def guide_part(heading):
    return (SOURCE / "docs/model/scenarios.md").read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]


def guide_rows(heading):
    """The words in backticks, for each cell of each row."""
    rows = re.findall(r"(?m)^\| ((?:`|top level|\|).*)\|$", guide_part(heading))
    return [[re.findall(r"`([^`]+)`", cell) for cell in row.split("|")] for row in rows]


def guide_keys():
    """Those of a Flink job. A few stand in the text, and not in a table."""
    keys = {"version", "name", "system", "extends", "faults[].phase"}
    section = ""
    for first, names, _ in guide_rows("Keys"):
        section = first[0] + "." if first else "" if "flink_version" in names else section
        keys |= {section + name for name in names}
    for (example,), _ in guide_rows("Faults"):
        keys |= {f"faults[].{name}" for name in re.findall(r"(\w+):", example)}
    return keys | {"expect." + cell[0].split(":")[0] for _, _, cell in guide_rows("Checks") if cell}


class CommonKeys(Case):
    KEYS = common_keys()

    def test_explain_lists_those_of_the_guide(self):
        listed = re.findall(r"(?m)^  - (\S+):", self.wavetank("explain"))
        self.assertCountEqual(listed, guide_keys())
        self.assertEqual(listed, self.KEYS[:len(listed)])

    def test_those_of_the_other_systems_are_the_settings_of_their_examples(self):
        sections = re.search(r"a section of their own: (.*)\.", self.wavetank("explain"))[1].split(", ")
        others = [key for key in self.KEYS if key not in guide_keys()]
        self.assertCountEqual(sections, {key.split(".")[0] for key in others})
        for section in sections:
            example = re.search(rf"(?m)^{section}:(.*(?:\n  .*)*)", guide_part("Other systems"))[1]
            self.assertCountEqual(re.findall(r"(\w+): [^{]", example),
                                  [key.split(".")[-1] for key in others if key.startswith(section + ".")])
        for key in others:
            self.assertTrue(self.wavetank(f"explain {key}").startswith(key + "\n"))

    def test_the_list_of_checks_begins_with_those_of_the_guide(self):
        heading, *common = self.wavetank("list --invariants").split("Further checks:")[0].splitlines()
        self.assertEqual(heading, "System flink and barrier")
        self.assertEqual([line.split()[0] for line in common], [name for (name,), _, _ in guide_rows("Checks")])

    def test_the_schema_suggests_the_common_keys_of_a_fault_first(self):
        fault = json.loads(self.wavetank("schema"))["definitions"]["faults"]["allOf"][0]["items"]
        snippets = sorted(fault["defaultSnippets"], key=lambda snippet: snippet["sortText"])
        self.assertEqual([f"faults[].{key}" for snippet in snippets for key in snippet["body"]],
                         [key for key in self.KEYS if key.startswith("faults[].")])

    def test_a_fault_is_explained_once_and_also_under_its_alias(self):
        self.assertEqual(self.wavetank("explain deploy").count("faults[].deploy\n"), 1)
        self.assertIn("Kill processes.", self.wavetank("explain crash"))

    def test_they_come_before_the_other_keys(self):
        common, other = self.wavetank("explain engine.checkpoint").split("Other keys:")
        self.assertEqual(re.findall(r"(?m)^  - (\w+):", common), ["interval", "timeout", "incremental"])
        self.assertIn("- min_pause:", other)
        self.assertTrue(self.wavetank("explain timeout").startswith("engine.checkpoint.timeout\n"))


class Help(Case):
    def test_the_common_options_come_first(self):
        for command, option in ("run", "--seeds"), ("explore", "--budget"), ("sweep", "--fault"), ("test", "--check"):
            first = self.wavetank(f"{command} --help-all").split("\n\n")[2]
            self.assertTrue(first.startswith("Common options:\n"), first)
            self.assertIn(f"\n  {option} ", first)

    def test_every_option_is_listed_once_in_plain_notation(self):
        for command in "run", "explore", "sweep", "test", "verify", "tune", "history add":
            text = self.wavetank(f"{command} --help-all")
            self.assertNotRegex(text, r"REQUIRED|Needs:|--[a-z]+\{")
            listed = re.findall(r"--[a-z-]+", " ".join(re.findall(r"(?m)^  (-\S+)", text)))
            offered = re.findall(r"(?m)^--[a-z-]+", self.wavetank(f"complete {command} --"))
            self.assertCountEqual(listed, offered)

    def test_the_defaults_of_real_runs_are_shown(self):
        text = " ".join(self.wavetank("run --help-all").split())
        self.assertIn("(default: 60s; with --real, 10min)", text)

    def test_the_help_leads_with_the_six_main_commands(self):
        first_group = self.wavetank("--help").split("\n\n")[2].splitlines()
        self.assertEqual([line.split()[0] for line in first_group],
                         ["Main", "run", "test", "import", "explain", "tune", "report"])


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
