#!/usr/bin/env python3
"""A weight hides no rare record, and a restated default changes nothing. Usage: rare_records_test.py BINARY."""

import json
import subprocess
import sys
from pathlib import Path

from full_check import by_size
from program_case import BINARY, ProgramCase, main

PASSED, FAILED, INCONCLUSIVE = 0, 1, 6
SECOND = 10**9

# 20,000 records a second become two alerts.
ALERTS = """version: 2
name: job
cluster: {workers: 2}
job:
  sources: {payments: {partitions: 4}}
  operators: {pick: {from: payments, filter: score > 9999}}
  sinks: {alerts: {from: pick, mode: plain}}
engine: {checkpoint: {interval: 30s}}
workload: {rate: 20k/s, duration: 5min, columns: {card: key, id: sequence(), score: "uniform(1, 10000)"}}
faults: [{at: 30s, phase: fixed, pause: worker-1, for: 2s}]
expect: {at_least_once: true}
"""
ONE_IN_A_MILLION = "workload.columns.score=uniform(1, 1000000)"
BALANCES = """version: 2
name: job
cluster: {workers: {count: 6, slots: 4}}
job:
  state: 60GB
  sources: {payments: {partitions: 24}}
  operators: {spend: {from: payments, running_aggregate: {aggregates: {total: sum(amount)}}}}
  sinks: {scores: spend}
workload: {rate: 30k/s, duration: 10s, columns: {card: key, amount: "uniform(1, 500)"}}
"""


def function(settings):
    return f"job.operators.pick={{from: payments, function: {{{settings}}}}}"


class Case(ProgramCase):
    def run_job(self, code, *settings, job=ALERTS):
        (self.folder / "job.yaml").write_text(job)
        self.output(code, "run", "job.yaml", "--seed", "1", "--no-remedies", "--no-margins", "--failures", "",
                    "--json", "results.json", *(f"--set={each}" for each in settings))
        return self.json_of("results.json")["runs"][0]

    def assert_weighted(self, run):
        self.assertGreaterEqual(run["scale"]["record_weight"], 100)

    def results_a_second(self, run):
        return run["counts"]["output_records"] / (run["counts"]["input_records"] / 20_000)


class RareResults(Case):
    def test_two_alerts_a_second_meet_a_gap_of_twenty_seconds(self):
        run = self.run_job(PASSED, "expect.output_gap=20s")
        self.assert_weighted(run)
        self.assertLess(run["consumer"]["longest_gap"]["length_ns"], 6 * SECOND)
        self.assertAlmostEqual(self.results_a_second(run), 2, delta=0.5)
        self.assertAlmostEqual(run["accounting"]["delivered"], run["counts"]["output_records"], delta=100)

    def test_the_alerts_of_an_outage_break_a_latency_limit(self):
        run = self.run_job(FAILED, "faults=[{at: 30s, phase: fixed, crash: worker-1, for: 20s}]",
                           "expect.latency.max=20s")
        self.assert_weighted(run)
        self.assertGreater(run["consumer"]["latency"]["max_ns"], 25 * SECOND)

    def test_a_slow_source_keeps_its_rate_beside_a_fast_one(self):
        run = self.run_job(PASSED, "job.sources.refunds={partitions: 1}", "workload.sources.refunds.rate=1/s",
                           "job.sinks.refunded={from: refunds, mode: plain}", "expect.output_gap=8s")
        self.assert_weighted(run)

    def test_a_threshold_on_a_count_selects_what_it_does_in_the_real_job(self):
        # Each of the 1,000 keys has about 200 records in a window.
        counts = "job.operators.counts={from: payments, window: {tumbling: 10s, aggregates: {n: count()}}}"
        run = self.run_job(PASSED, counts, "job.operators.pick={from: counts, filter: n > 220}",
                           "expect.output_gap=15s")
        self.assert_weighted(run)
        # P(Poisson(200) > 220) is 7.5 %, of 100 window results a second.
        self.assertAlmostEqual(self.results_a_second(run), 7.5, delta=2)

    def test_a_condition_that_no_draw_can_replace_gets_lighter_records(self):
        run = self.run_job(PASSED, "workload.rate=2k/s", "job.operators.pick.filter=id % 2000 = 0",
                           "expect.output_gap=4s")
        self.assertEqual(run["scale"]["record_weight"], 1)

    def test_it_is_inconclusive_only_if_that_run_is_too_large(self):
        run = self.run_job(INCONCLUSIVE, "workload.duration=30min", "job.operators.pick.filter=id % 20000 = 0")
        self.assertEqual({each["name"] for each in run["differences"]}, {"scaled-run"})


class WindowResults(Case):
    """A key has one result in a window, so a few results stand for the whole input."""

    def two_stages(self, *settings):
        return self.run_job(PASSED, "workload.rate=200k/s", "workload.keys.count=5000", "job.sinks.alerts={from: sums}",
                            """job.operators={counts: {from: payments, window: {tumbling: 10s, aggregate: count}},
                                              shards: {from: counts, key_by: {shard: key % 10}},
                                              sums: {from: shards, window: {tumbling: 10s, aggregate: sum}}}""",
                            "faults=[]", *settings)

    def test_the_next_operator_is_charged_for_the_real_results(self):
        for system in ("flink", "spark", "active-replicas"):
            with self.subTest(system=system):
                run = self.two_stages(f"system={system}", "engine={}", "cluster.workers=4", "expect.latency.max=10s")
                self.assert_weighted(run)

    def test_the_results_are_counted_as_in_the_real_job(self):
        # The expected distinct keys among the 200,000 records of a window, for each second.
        for keys, each_second in (("{count: 5000}", 500), ("{count: 100000, skew: zipf(1.1)}", 2707),
                                  ("{count: 100000, skew: zipf(1.5)}", 435)):
            with self.subTest(keys=keys):
                run = self.run_job(PASSED, "job.operators.pick={from: payments, window: 10s}", f"workload.keys={keys}")
                self.assertAlmostEqual(self.results_a_second(run) / each_second, 1, delta=0.15)

    def test_late_results_have_their_own_weight_and_its_noise_hides_no_fault(self):
        # Record by record, 51,400 results are late, and 46,700 without the crash.
        job = """{version: 2, name: job, system: kafka-streams, cluster: {workers: 2},
            job: {sources: {events: {partitions: 4}}, sinks: {out: {from: sums}}, operators: {
              counts: {from: events, window: {tumbling: 10s, aggregate: count}},
              shards: {from: counts, key_by: {shard: key % 10}},
              sums: {from: shards, window: {tumbling: 10s, aggregate: sum}}}},
            workload: {rate: 2000/s, duration: 5min, keys: {count: 3000, skew: uniform},
                       columns: {card: key, score: "uniform(1, 1000000)"}},
            faults: [{at: 40s, phase: fixed, crash: worker-1, for: 5s}], expect: {at_least_once: true}}"""
        self.assertAlmostEqual(self.run_job(INCONCLUSIVE, job=job)["accounting"]["late"] / 51_400, 1, delta=0.15)

    def test_a_threshold_sees_the_records_that_storm_loses(self):
        run = self.run_job(FAILED, "system=storm", "engine={}", "workload.rate=2k/s", "workload.keys.count=2000",
                           "job.operators.counts={from: payments, window: {tumbling: 10s, aggregates: {n: count()}}}",
                           "job.operators.pick={from: counts, filter: n > 18}", "job.sinks.alerts={from: pick}",
                           "faults=[{at: 50s, phase: fixed, crash: worker-1, for: 20s}]")
        self.assertGreater(run["consumer"]["longest_gap"]["length_ns"], 20 * SECOND)


class InputFaults(Case):
    def test_a_surge_lifts_the_counts_above_a_threshold(self):
        # A key has about 20 records in a window, and 60 in the surge.
        run = self.run_job(PASSED, "workload.rate=2k/s", "job.busy=10%", "faults=[{at: 30s, surge: 3, for: 20s}]",
                           "job.operators.counts={from: payments, window: {tumbling: 10s, aggregates: {n: count()}}}",
                           "job.operators.pick={from: counts, filter: n > 50}")
        self.assertGreater(run["counts"]["output_records"], 500)

    def test_a_few_duplicates_pass_a_filter(self):
        self.run_job(FAILED, "workload.rate=2k/s", "job.operators.pick.filter=score > 9500",
                     "job.sinks.alerts.mode=transactional", "faults=[{at: 30s, resend: 0.1%, for: 100s}]",
                     "expect={exactly_once: true}")


class RareMishaps(Case):
    def test_a_poison_record_in_a_million_stops_the_job(self):
        run = self.run_job(FAILED, ONE_IN_A_MILLION, function("poison: score = 1"))
        self.assert_weighted(run)
        self.assertIn("convergence", [each["invariant"] for each in run["findings"] if each["verdict"] == "violated"])

    def test_an_exception_in_a_million_restarts_the_job_about_every_minute(self):
        run = self.run_job(PASSED, function("exceptions: 0.0001%"), "workload.duration=10min",
                           "expect.converge_within=10min")
        self.assertIn(run["counts"]["restarts"], range(4, 30))

    def test_retries_fail_as_seldom_as_in_the_real_job(self):
        run = self.run_job(PASSED, function("exceptions: 0.001%, on_error: dead_letter, retries: 1"),
                           "expect.dead_letters=0")
        self.assert_weighted(run)

    def test_retries_slow_the_job_as_much_as_the_real_one(self):
        # 30 retries of 100 ms each second take three quarters of the time of four tasks that are 40 % busy.
        self.run_job(FAILED, function("exceptions: 0.15%, on_error: retry"), "expect.latency.max=10s")

    def test_a_few_dead_letters_are_counted_one_by_one(self):
        run = self.run_job(FAILED, function("exceptions: 0.001%, on_error: dead_letter, retries: 0"),
                           "expect.dead_letters=..20")
        self.assertAlmostEqual(run["counts"]["dead_letters"], 60, delta=25)

    def test_a_few_late_records_are_counted_one_by_one(self):
        run = self.run_job(FAILED, "job.operators.pick={from: payments, window: 10s}",
                           "workload.late={share: 0.001%, by: 2min}", "expect.late=..20")
        self.assert_weighted(run)
        self.assertAlmostEqual(run["counts"]["late_records"], 60, delta=25)


class RestatedDefaults(Case):
    def assumed(self, *settings):
        self.run_job(PASSED, *settings, job=BALANCES)
        return json.dumps(self.json_of("results.json")["scenarios"][0]["assumptions"])

    def test_the_number_of_keys_still_follows_from_the_state(self):
        key_by = ("job.operators.by_card={from: payments, key_by: card}", "job.operators.spend.from=by_card")
        variants = key_by, ("workload.keys.skew=uniform",), ("workload.sources.payments.rate=30k/s",), ()
        for settings in by_size(quick=variants[:2], full=variants):
            with self.subTest(settings=settings):
                self.assertIn("120M", self.assumed(*settings))


class Differential(ProgramCase):
    def test_a_generated_job_has_the_verdict_and_the_figures_of_all_its_records(self):
        script = Path(__file__).resolve().parents[1] / "differential" / "weights.py"
        jobs = by_size(quick="1", full="6")  # The first is Flink's, and six have one of each system.
        done = subprocess.run([sys.executable, "-B", script, BINARY, "--jobs", jobs], capture_output=True, text=True,
                              check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)


if __name__ == "__main__":
    main()
