#!/usr/bin/env python3
"""The gate compares every key of the linked files. Usage: gate_keys_test.py BINARY CATALOGUE [TEST...]."""

import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import unittest
from collections import Counter
from pathlib import Path
from unittest import mock

from full_check import by_size
from importing import BINARY, Importing

PASSED, FAILED, INCONCLUSIVE = 0, 1, 6
DEPLOYMENTS = Path(__file__).resolve().parents[1] / "engine/flink/imports/deployments"
# Without faults and with little input, a run takes a few milliseconds.
JOB = """version: 2
assume: idle
name: job
system: {system}
settings_from: {file}
job: {{sources: {{in: {{partitions: 4}}}}, sinks: {{out: {{from: in, partitions: 1}}}}}}
workload: {{rate: 1/s, duration: 2s}}
failures: {{restart_after: 5s}}
"""
CONFIG = """parallelism.default: 2
execution.checkpointing.interval: 5s
execution.checkpointing.dir: s3://orders
taskmanager.memory.process.size: 8g
kubernetes.container.image.ref: flink:1.20.0
"""
NOTE = re.compile(r"(?m)  #! (\w+) (.*)$")


class Linked(Importing):
    def link(self, system: str, text: str, file: str = "deployment.yaml", more: str = "") -> None:
        """Writes the baseline."""
        self.file = self.folder / file
        self.file.write_text(text)
        (self.folder / "job.yaml").write_text(JOB.format(system=system, file=file) + more)
        self.simulate("main.json")

    def simulate(self, output: str) -> None:
        command = [BINARY, "run", "job.yaml", "-j", "1", "--seed", "1", "--json", output]
        done = subprocess.run(command, capture_output=True, text=True, check=False, cwd=self.folder)
        verdicts = (FAILED,) if "flink-no-start" in done.stdout else (PASSED, INCONCLUSIVE)
        self.assertIn(done.returncode, verdicts, done.stdout + done.stderr)
        self.assertNotIn("hunter2", (self.folder / output).read_text())

    def compared(self, text: str) -> dict:
        """`report` tries no failures for the results of another build, which keeps this quick."""
        self.file.write_bytes(text.encode())
        self.simulate("now.json")
        results = self.folder / "now.json"
        results.write_text(results.read_text().replace('"identity": "', '"identity": "other-'))
        self.wavetank("report", "now.json", "--baseline", "main.json", "--exit-zero", "--format", "json")
        return json.loads(self.output)["comparison"]["scenarios"][0]

    def classes(self, text: str) -> dict[str, str]:
        """A key that moves the simulation counts as simulated here, although only `run` would try it."""
        keys = self.compared(text)["changed_keys"]
        tried = "`wavetank run --baseline` also tries"
        return {key["key"]: "simulated" if tried in key["reason"] else key["kind"] for key in keys}

    def gate(self, text: str, code: int, *options: str) -> list[str]:
        self.file.write_text(text)
        self.wavetank("run", "job.yaml", "-j", "1", "--seed", "1", "--baseline", "main.json", *options, code=code)
        return self.output.splitlines()


class EachKey(Linked):
    def change_each_key(self, system: str) -> None:
        noted = (DEPLOYMENTS / f"{system}.yaml").read_text()
        lines = NOTE.sub("", noted).splitlines(keepends=True)
        self.link(system, "".join(lines))
        seen: Counter[str] = Counter()
        for number, line in enumerate(noted.splitlines()):
            if not (note := NOTE.search(line)):
                continue
            # The quick run has the first key of each class, and every third after it.
            seen[note[1]] += 1
            if (seen[note[1]] - 1) % by_size(quick=3, full=1):
                continue
            with self.subTest(line=line.strip()):
                key = re.match(r" *(- (?!\w+: )|(- )?[^ =]+(: |=| = ))", line).group()
                edited = [*lines[:number], f"{key}{note[2]}\n", *lines[number + 1 :]]
                found = self.classes("".join(edited))
                self.assertEqual(list(found.values()), [] if note[1] == "secret" else [note[1]], found)

    def test_flink(self):
        self.change_each_key("flink")

    def test_kafka_streams(self):
        self.change_each_key("kafka-streams")

    def test_spark(self):
        self.change_each_key("spark")


class Keys(Linked):
    def test_added_and_removed_keys_count(self):
        self.link("flink", CONFIG, "config.yaml")
        added = "state.new-option: 1\nheartbeat.interval: 5s\nshop.currency: EUR\ns3.secret-key: hunter2\n"
        added += "security.ssl.enabled: true\nclassloader.resolve-order: parent-first\n"
        self.assertEqual(
            self.classes(CONFIG.replace("taskmanager.memory", "# ") + added),
            {
                "state.new-option": "untested",
                "heartbeat.interval": "simulated",
                "shop.currency": "not_judged",
                "s3.secret-key": "untested",
                "security.ssl.enabled": "not_judged",
                "classloader.resolve-order": "not_judged",
                "taskmanager.memory.process.size": "untested",
            },
        )

    def test_a_key_that_stored_state_or_an_identity_depends_on_does_not_pass(self):
        self.link("flink", CONFIG, "config.yaml")
        key_groups = self.classes(CONFIG + "pipeline.max-parallelism: 256\n")
        self.assertEqual(key_groups["pipeline.max-parallelism"], "harmful")
        streams = "spring.application.name=meters\nspring.kafka.streams.properties.commit.interval.ms=500\n"
        for own_id, expected in (("", "untested"), ("spring.kafka.streams.application-id=meters\n", "harmless")):
            self.link("kafka-streams", streams + own_id, "application.properties")
            renamed = self.classes(streams.replace("meters", "meters-v2") + own_id)
            self.assertEqual(renamed, {"spring.application.name": expected})
        self.link("kafka-streams", "application.id=meters\n", "streams.properties")
        shared = self.classes("application.id=meters\nconsumer.group.instance.id=meters-1\n")
        self.assertEqual(shared["consumer.group.instance.id"], "untested")

    def test_another_notation_is_no_change(self):
        self.link("flink", CONFIG, "config.yaml")
        for text in (
            CONFIG.replace("\n", "  # a comment\r\n"),
            "".join(reversed(CONFIG.splitlines(keepends=True))),
            re.sub(r": (.*)", r': "\1"', CONFIG),
            CONFIG.replace("parallelism.default", "parallelism:\n  default"),
            CONFIG.replace("5s", "5000 ms").replace("8g", "8192m"),
        ):
            self.assertEqual(self.classes(text), {}, text)

    def test_only_another_version_of_the_engine_makes_an_image_untested(self):
        self.link("flink", CONFIG, "config.yaml")
        for tag, kind in ("1.20.1-java17", "not_judged"), ("2.0.0", "untested"), ("latest", "untested"):
            self.assertEqual(self.classes(CONFIG.replace("1.20.0", tag)), {"kubernetes.container.image.ref": kind})

    def test_a_key_that_the_scenario_overrides_is_not_simulated(self):
        self.link("flink", CONFIG, "config.yaml", "engine: {checkpoint: {interval: 5s}}\n")
        self.assertEqual(self.classes(CONFIG.replace("5s", "1h")), {"execution.checkpointing.interval": "untested"})

    def test_a_baseline_without_the_keys_is_inconclusive(self):
        self.link("flink", CONFIG, "config.yaml")
        results = json.loads((self.folder / "main.json").read_text())
        del results["scenarios"][0]["linked_keys"]
        (self.folder / "main.json").write_text(json.dumps(results))
        self.gate(CONFIG.replace("8g", "1g"), INCONCLUSIVE)
        self.assertIn("Untested: the keys of the linked files", self.output)

    def test_shards_keep_the_keys(self):
        self.link("flink", CONFIG, "config.yaml")
        self.file.write_text(CONFIG.replace("8g", "1g"))
        for part in "12":
            self.wavetank("run", "job.yaml", "-j", "1", "--seeds", "2", "--shard", f"{part}/2", "--json", part)
        self.wavetank("report", "1", "2", "--baseline", "main.json", "--fail-on-regression", code=INCONCLUSIVE)


class Secrets(Linked):
    def test_no_file_has_a_secret_or_anything_derived_from_it(self):
        secret = "s3.secret-key: hunter2\ns3.endpoint: https://me:hunter2@s3\nenv.java.opts.all: -Ddb.pass=hunter2\n"
        secret += "fs.azure.x: Endpoint=sb://a/;AccountKey=hunter2\nfs.y: https://h/?key=hunter2&pass=hunter2\n"
        secret += "pipeline.global-job-parameters: pepper:hunter2\n"
        secret += "fs.proxy: https://me:${first}@${second}\nfirst: hunter2\nsecond: proxy\n"
        self.link("flink", CONFIG + secret.replace("hunter2", "letmein"), "config.yaml")
        other = json.loads((self.folder / "main.json").read_text())["scenarios"][0]["linked_keys"]
        self.link("flink", CONFIG, "config.yaml")
        files = {"json": "now.json", "html": "now.html", "junit": "now.xml"}
        with mock.patch.dict(os.environ, GITHUB_STEP_SUMMARY="summary.md"):
            options = [f"--{option}={file}" for option, file in files.items()]
            self.gate(CONFIG + secret, INCONCLUSIVE, "--verbose", "--format", "github", *options)
        now = json.loads((self.folder / "now.json").read_text())["scenarios"][0]["linked_keys"]
        # One byte of a checksum shows that a value of the application has changed.
        self.assertEqual([one["name"] for one, before in zip(now, other, strict=True) if one != before],
                         ["pipeline.global-job-parameters"])
        self.wavetank("history", "add", "now.json", "--db", "history.sqlite", "--build", "one")
        for file in *files.values(), "summary.md", "history.sqlite":
            written = (self.folder / file).read_bytes()
            self.assertNotIn(b"hunter2", written, file)
            self.assertNotIn(hashlib.sha256(b"hunter2").hexdigest()[:8].encode(), written, file)
        for file in "now.json", "now.html", "summary.md":
            self.assertIn("s3.secret-key", (self.folder / file).read_text())


class Answer(Linked):
    def test_a_harmless_change_is_green_and_listed(self):
        self.link("flink", CONFIG, "config.yaml")
        lines = self.gate(CONFIG + "pipeline.name: orders\n", PASSED)
        self.assertRegex(self.output, r"\+ pipeline.name +unset → orders +harmless \(name or client id\)")
        self.assertEqual(lines[-1], "PASSED")
        self.assertLessEqual(len(lines), 15)

    def test_the_printed_line_accepts_that_change_and_no_other(self):
        self.link("flink", CONFIG, "config.yaml")
        edited = CONFIG.replace("8g", "1g").replace("s3://orders", "s3://other") + "s3.retry.limit: 7, 'or' 8\n"
        self.gate(edited, INCONCLUSIVE)
        self.assertRegex(self.output, r"~ taskmanager.memory.process.size +8g → 1g +untested")
        accept = shlex.split(re.search(r"To accept that.*?: (--set .*)", self.output)[1])
        self.gate(edited, PASSED, *accept)
        self.assertEqual(self.output.count("untested, accepted"), 3)
        self.gate(edited.replace("1g", "2g"), INCONCLUSIVE, *accept)

    def test_the_remedy_undoes_the_edit_that_caused_the_regression(self):
        self.link("flink", CONFIG + "execution.checkpointing.mode: EXACTLY_ONCE\n", "config.yaml")
        edited = CONFIG.replace("8g", "9g") + "execution.checkpointing.mode: AT_LEAST_ONCE\n"
        self.gate(edited, FAILED, "--json", "now.json")
        self.assertIn("Undo the edit: set `execution.checkpointing.mode` back to `EXACTLY_ONCE`", self.output)

    def test_a_red_gate_has_no_remedy_but_the_changed_key(self):
        crash = "faults: [{at: 10s, kill: worker-1, restart_after: 30s}]\nexpect: {converge_within: 10min}\n"
        self.link("flink", CONFIG, "config.yaml", crash)
        run = ("run", "job.yaml", "-j", "1", "--seeds", "4", "--set", "workload.duration=4min")
        self.wavetank(*run, "--json", "main.json")
        self.file.write_text(CONFIG + "execution.checkpointing.min-pause: 2min\n")
        self.wavetank(*run, "--baseline", "main.json", "--json", "now.json", code=FAILED)
        self.assertRegex(self.output, r"✗ a crash of worker-1.* → .* → ")
        self.assertIn("Undo the edit: remove `execution.checkpointing.min-pause` from config.yaml.", self.output)
        self.wavetank("report", "now.json", code=FAILED)
        self.assertLessEqual(len(self.output.splitlines()), 17, self.output)
        results = json.loads((self.folder / "now.json").read_text())
        for each in results["runs"]:
            each["remedies"] = [{"purpose": "wait less", "change": "keep a spare worker", "settings": []}]
        (self.folder / "now.json").write_text(json.dumps(results))
        report = ("report", "now.json", "--verbose", "--baseline")
        self.assertNotIn("spare worker", self.wavetank(*report, "main.json", code=FAILED))
        self.assertIn("spare worker", self.wavetank(*report, "now.json"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
