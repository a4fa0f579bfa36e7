#!/usr/bin/env python3
"""Verdicts that depend on when a fault or a duplicate comes. Usage: earned_pass_test.py BINARY CATALOGUE."""

import json

from duplicates_test import (
    BY_ID,
    BY_SHOP,
    COUNT,
    CRASH,
    LATE_RESEND,
    MAXIMUM,
    UNIQUE,
    Case,
    exact,
)
from program_case import main

PASSED, FAILED, REFUSED, INCONCLUSIVE = 0, 1, 2, 6

QUICK = ("-j", "1", "--no-margins", "--no-remedies")


def in_production(system, faults, operators=(), **keys):
    job = exact(system, faults, operators, **keys)
    del job["assume"]
    job["workload"]["duration"] = "90s"
    return job


class LateDuplicates(Case):
    def test_a_window_that_drops_them_is_right_and_has_lost_nothing(self):
        for system in ("flink", "spark", "kafka-streams"):
            for window in (MAXIMUM, COUNT):
                with self.subTest(system, window=window):
                    printed = self.simulate(PASSED, exact(system, [LATE_RESEND | {"lag": "15s"}], [window]))
                    self.assertGreater(self.result["counts"]["late_records"], 0)
                    self.assertEqual(self.result["accounting"]["late"], 0)
                    self.assertNotIn("missing from the results", printed)

    def test_those_that_are_on_time_still_fail_a_count(self):
        self.simulate(FAILED, exact("flink", [LATE_RESEND | {"lag": "2s"}], [COUNT]))

    def test_spark_is_in_doubt_only_if_the_deduplication_keeps_them(self):
        self.simulate(PASSED, exact("spark", [LATE_RESEND], [BY_ID, UNIQUE]))
        forgetful = exact("spark", [LATE_RESEND], [BY_ID, {"deduplicate": {"within": "2s"}}],
                          expect={"at_least_once": True})
        self.assertIn("spark-late-duplicates", self.simulate(INCONCLUSIVE, forgetful))

    def test_a_lag_beyond_the_input_is_refused(self):
        job = exact("flink", [LATE_RESEND | {"lag": "2min"}], [BY_ID, UNIQUE])
        self.assertIn("`workload.duration` to at least 138s", self.simulate(REFUSED, job))
        self.simulate(FAILED, job, "--set", "workload.duration=138s")

    def test_a_lag_that_no_chosen_record_gets_has_no_effect(self):
        job = exact("flink", [LATE_RESEND | {"resend": "1%", "lag": "31999ms"}], [BY_ID, UNIQUE])
        self.assertIn("had no effect", self.simulate(INCONCLUSIVE, job))


class LateFaults(Case):
    LATE = CRASH | {"at": "4min"}

    def test_they_prove_nothing(self):
        for system in ("flink", "spark", "kafka-streams"):
            with self.subTest(system):
                printed = self.simulate(INCONCLUSIVE, in_production(system, [self.LATE]))
                self.assertIn("raise `workload.duration` above 4 min", printed)

    def test_they_may_be_deliberate_or_follow_another(self):
        self.simulate(PASSED, exact("flink", [self.LATE | {"must_touch": False}]))
        self.simulate(PASSED, exact("flink", [CRASH, self.LATE]))


class Commands(Case):
    def write(self, job):
        (self.folder / "job.yaml").write_text(json.dumps(job))

    def test_the_gate_lists_an_added_assumption(self):
        self.write(in_production("flink", [CRASH]))
        self.wavetank(PASSED, "run", "job.yaml", *QUICK, "--seeds", "2", "--json", "base.json")
        gate = ("run", "job.yaml", *QUICK, "--seeds", "2", "--baseline", "base.json", "--set", "assume=idle")
        self.assertIn("production → idle", self.wavetank(INCONCLUSIVE, *gate))
        self.wavetank(PASSED, *gate, "--set", "expect.accept=[assume=idle]")

    def test_tune_rejects_a_setting_that_fails_the_scenario_as_written(self):
        job = in_production("flink", [{"at": "25s", "crash": "worker-1", "for": "10s"}],
                            engine={"checkpoint": {"interval": "10s"}}, expect={"recovery_time": "5min"})
        job["workload"] = {"rate": "20/s", "duration": "90s", "columns": {"id": "sequence()", "shop": "uniform(1, 20)"}}
        job["job"] = {"sources": {"src": {"partitions": 2}},
                      "operators": {"u": {"from": "src", "filter": {"at_least": 1}}}, "sinks": {"out": {"from": "u"}}}
        self.simulate(PASSED, job)
        limit = f"expect.recovery_time={self.result['episodes'][0]['total_ns'] // 10**6 - 100}ms"
        printed = self.wavetank(FAILED, "tune", "job.yaml", "-j", "1", "--param", "engine.checkpoint.interval=10s,30s",
                                "--set", limit, "--set", "usual_failures.all=skip")
        self.assertIn("✗ stated fault: recovery", printed)

    def test_tune_rejects_a_setting_that_breaks_a_limit_on_a_count(self):
        poisoned = {"function": {"poison": "id % 20 = 0", "on_error": "dead_letter", "retries": 0}}
        job = exact("flink", [CRASH], [poisoned], engine={"checkpoint": {"interval": "5s"}})
        (self.folder / "job.yaml").write_text(json.dumps(job))
        tune = ("tune", "job.yaml", "-j", "1", "--param", "engine.checkpoint.interval=5s", "--subject-to",
                "output_gap < 5min")
        for limit in "0", "..5":
            self.assertIn("dead letters", self.wavetank(FAILED, *tune, "--set", f"expect.dead_letters={limit}"))
        self.wavetank(PASSED, *tune, "--set", "expect.dead_letters=..100", "--set", "flink_high_availability=enabled")

    def test_a_long_restore_of_little_state_names_the_changelog(self):
        job = in_production("kafka-streams", [CRASH], [BY_SHOP, {"running_aggregate": {}}],
                            expect={"recovery_time": "90s"})
        self.assertIn("that Kafka has not compacted", self.simulate(FAILED, job))
        remedies = [each["id"] for each in self.result["remedies"]]
        self.assertEqual(remedies[:2], ["smaller-segments", "standby-replica"])
        self.assertNotIn("clean-shutdown", remedies)


class Searches(Case):
    SEARCHES = (("explore", "job.yaml", "--runs", "2", "-j", "1"),
                ("sweep", "job.yaml", "--at", "checkpoint.completed", "-j", "1"))

    def write(self, operators=(), **keys):
        job = exact("flink", [CRASH], operators, engine={"checkpoint": {"interval": "5s"}}, **keys)
        job["workload"]["duration"] = "12s"
        (self.folder / "job.yaml").write_text(json.dumps(job))

    def test_a_search_names_the_limits_that_it_does_not_check(self):
        self.write(expect={"recovery_time": "1s"})
        for search in self.SEARCHES:
            self.assertIn("does not check expect.recovery_time.max", self.wavetank(PASSED, *search))

    def test_a_search_without_output_is_inconclusive(self):
        self.write([{"filter": "id < 0"}])
        for search in self.SEARCHES:
            self.assertIn("nothing was delivered", self.wavetank(INCONCLUSIVE, *search))
            self.wavetank(PASSED, *search, "--set", "expect.delivered=0")

    def test_a_search_that_replaces_a_stated_setting_is_inconclusive(self):
        self.write(flink_high_availability="disabled")
        for search in self.SEARCHES:
            self.assertIn("`flink_high_availability: disabled`", self.wavetank(INCONCLUSIVE, *search))
            self.wavetank(PASSED, *search, "--accept-setting", "flink_*")

    def test_a_strategy_with_its_default_number_of_attempts_counts_as_stated(self):
        self.write()
        fixed = (*self.SEARCHES[1], "--set", "engine.restart.strategy=fixed")
        self.assertIn("--accept-setting engine.restart.attempts", self.wavetank(INCONCLUSIVE, *fixed))
        self.wavetank(PASSED, *fixed, "--set", "engine.restart.attempts=0")

    def test_merged_shards_keep_the_doubt(self):
        self.write()
        for shard in 1, 2:
            self.wavetank(INCONCLUSIVE, *self.SEARCHES[0], "--set", "engine.restart.strategy=none", "--shard",
                          f"{shard}/2", "--json", f"{shard}.json")
        self.assertIn("`engine.restart.strategy: none`", self.wavetank(INCONCLUSIVE, "report", "1.json", "2.json"))


if __name__ == "__main__":
    main()
