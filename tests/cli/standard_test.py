#!/usr/bin/env python3
"""The three uses hold a job to one standard. Usage: standard_test.py BINARY CATALOGUE [TEST...]."""

import random

from full_check import by_size
from program_case import main
from standard_case import FAILED, INCONCLUSIVE, PASSED, SECOND, USAGE, Job


class Key(Job):
    def test_a_failure_has_its_own_limit_or_is_left_out(self):
        self.deploy()
        self.describe("recovery_time: 90s", "all: skip, silent-machine: {}, spot-reclaim: {}")
        _, rows = self.report(FAILED, "--no-remedies")
        self.assertEqual({name: row["conclusion"] for name, row in rows.items()},
                         {"silent-machine": "failed", "spot-reclaim": "passed", "own-faults": "passed"})
        answer, rows = self.report(PASSED, "--set", "usual_failures.silent-machine.recovery_time=5min")
        self.assertIn("(limit 5 min)", answer)
        self.assertEqual(rows["spot-reclaim"]["recovery_time"]["limit_ns"], 90 * SECOND)

    def test_a_plain_run_has_only_the_own_faults(self):
        self.deploy()
        self.describe("recovery_time: 90s")
        self.run_job(PASSED, "--json", "plain.json")
        _, rows = self.report(FAILED, "--no-remedies")
        plain = self.json_of("plain.json")["scenarios"]
        self.assertEqual(len(plain), 1)
        self.assertEqual(rows["own-faults"]["recovery_time"]["worst_ns"], plain[0]["recovery"]["max_ns"])

    def test_mistakes_have_a_place_and_a_hint(self):
        self.deploy()
        for usual, message in (("lost-node: skip", "a lost node is silent-machine"), ("crash: 5min", "must be `skip`"),
                               ("crash: {recovery: 5min}", "unknown key")):
            self.describe(usual=usual)
            answer = self.run_job(USAGE)
            self.assertIn("job.yaml:15:", answer)
            self.assertIn(message, answer)

    def test_a_retired_difference_can_still_be_accepted(self):
        self.deploy()
        self.describe("accept: [flink-heartbeat-phase, flink-crash-detection]")
        self.assertIn("PASSED", self.run_job(PASSED))


class Laws(Job):
    def test_what_tune_decides_passes_the_report_and_the_gate_with_the_same_figures(self):
        changed = 0
        for seed in range(by_size(quick=1, full=10)):
            draw = random.Random(seed)
            job = {"heartbeat": draw.choice(["20s", "50s"]), "parallelism": draw.choice([1, 2])}
            limit = draw.choice([150, 200, 260])
            names = draw.sample(["silent-machine", "deploy", "node-upgrade"], 2)[:by_size(quick=1, full=2)]
            failures = ", ".join(f"{name}: {{}}" for name in names)
            with self.subTest(seed=seed, job=job, limit=limit, failures=failures):
                self.deploy(interval=draw.choice(["1s", "2min"]), **job)
                self.describe("recovery_time: 30min", f"all: skip, {failures}")
                self.run_job(PASSED, "--json", "main.json")
                self.wavetank(PASSED, "tune", "job.yaml", "--subject-to", f"output_gap < {limit}s",
                              "--param", "engine.checkpoint.interval=10s,30s,1min", "--json", "tune.json")
                tuning = self.json_of("tune.json")
                (stored,) = tuning["decision"]["expect_lines"]
                self.describe(f"recovery_time: 30min, {stored}", f"all: skip, {failures}")
                self.deploy(interval=tuning["recommendation"]["fresh"]["values"][0], **job)
                changed += not tuning["recommendation"]["fresh"]["current"]
                _, rows = self.report(PASSED)
                self.gate(PASSED)
                tuned = {failure["title"]: failure for failure in tuning["usual_failures"]["failures"]}
                self.assertEqual(sorted(tuned), sorted(row["title"] for row in rows.values()))
                self.assertEqual(set(self.trials()), set(rows) - {"own-faults"})
                for name, row in rows.items():
                    worst = [row["recovery_time"]["worst_ns"], row["output_gap"]["worst_ns"]]
                    self.assertLessEqual(worst[1], limit * SECOND)
                    seconds = [tuned[row["title"]][key] for key in ("recovery", "output_gap")]
                    self.assertEqual(worst, [round(each * SECOND) for each in seconds])
                    if name != "own-faults":
                        self.assertEqual(worst, [figure["now"] for figure in self.trials()[name]["figures"][:2]])
        self.assertGreater(changed, 0)


class Tune(Job):
    def test_a_usual_failure_that_no_interval_passes_gets_a_remedy_and_its_own_limit(self):
        self.deploy()
        self.describe("recovery_time: 90s")
        intervals = ("--param", "engine.checkpoint.interval=5s,10s,30s")
        answer = self.wavetank(FAILED, "tune", "job.yaml", *intervals, "--json", "tune.json")
        self.assertIn("NOT MET: no execution.checkpointing.interval that was tried passes the lost node", answer)
        self.assertIn("heartbeat.timeout", answer)
        heading, line = self.json_of("tune.json")["decision"]["lines"]
        self.assertEqual(heading, "usual_failures:")
        self.describe("recovery_time: 90s", f"all: skip, {line}")
        self.assertIn("DECIDED", self.wavetank(PASSED, "tune", "job.yaml", *intervals))

    def test_an_open_failure_leaves_it_undecided(self):
        self.deploy(options=["pekko.ask.timeout: 2s"])
        self.describe(faults="[]")
        answer = self.wavetank(INCONCLUSIVE, "tune", "job.yaml", "--param", "engine.checkpoint.interval=10s,20s")
        self.assertIn("The result is open for the lost node", answer)

    def test_a_small_gain_is_not_worth_a_deploy(self):
        self.deploy(interval="1min")
        self.describe()
        answer = self.wavetank(PASSED, "tune", "job.yaml")
        self.assertIn("DECIDED: keep execution.checkpointing.interval", answer)


if __name__ == "__main__":
    main()
