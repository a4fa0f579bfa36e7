#!/usr/bin/env python3
"""A scaled run has the counts and the verdicts of the unscaled one. Usage: scaled_counts_test.py BINARY CATALOGUE."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

BINARY = Path(sys.argv[1]).resolve()

# The worker dies late in a commit cycle, so that much is processed twice. One record in ten is filtered.
RELAY = """version: 2
system: barrier
assume: idle
name: job
start: cold
cluster: {workers: {count: 2, slots: 2}}
job:
  sources: {events: {partitions: 2}}
  operators: {kept: {from: events, filter: {where: value >= 10}}}
  sinks: {out: {from: kept, mode: plain}}
workload: {rate: 26k/s, duration: 20s}
faults: [{at: 12s, kill: worker-1, restart_after: 1s}]
"""
CASES = {
    "barrier": ["engine.checkpoint.interval=7s"],
    "barrier with late and poison records": [
        "engine.checkpoint.interval=7s", "workload.late.share=5%", "workload.late.by=5s",
        "job.operators.kept={from: events, function: {poison: value < 10, on_error: dead_letter, retries: 0}}",
        "job.operators.sums={from: kept, window: 1s}", "job.sinks.out={from: sums}"],
    "kafka-streams": ["streams.processing_guarantee=at_least_once", "streams.commit_interval=5s",
                      "streams.session_timeout=6s", "job.sinks.out={from: kept}"],
    "kafka-consumer": ["consumer.session_timeout=6s", "consumer.auto_commit_interval=5s"],
    "kafka-consumer that loses records": ["consumer.session_timeout=6s", "consumer.handoff_queue=200000",
                                          "engine.costs.per_record=60us", "expect.guarantee=none"],
    "spark": ["spark.trigger=2s"],
    "storm": ["storm.offset_commit_period=7s", "storm.message_timeout=5s"],
    "active-replicas": ["job.sinks.out={from: kept}", "cluster.workers.count=3"],
}
COUNTS = ("input_records", "output_records", "late_records", "late_inputs", "dead_letters", "reread_records")
LIMITED = ("delivered", "lost", "late", "dead_letters", "started_twice")
# A weight changes how the records of a fault's last second fall, which is a share of a small count.
RECORDS_OF_A_SECOND = 26_000


def run(name, *settings):
    system = name.split()[0]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "job.yaml").write_text(RELAY.replace("barrier", system))
        done = subprocess.run([BINARY, "run", "job.yaml", "--failures", "", "--json", "r.json", "--no-remedies",
                               *(f"--set={each}" for each in (*CASES[name], *settings))],
                              cwd=folder, capture_output=True, text=True, check=False)
        assert done.returncode in (0, 1, 6), done.stdout[-2000:] + done.stderr
        return json.loads(Path(folder, "r.json").read_text())["runs"][0]


def counts_of(result):
    """Every count of records in a result, in real records."""
    weight = result["scale"]["record_weight"] if result["scale"] else 1
    counts = {name: result["counts"][name] for name in COUNTS}
    counts |= {f"accounting.{name}": value for name, value in result["accounting"].items() if isinstance(value, int)}
    counts |= {one["name"]: one["value"] for one in result["details"]["counters"]
               if any(unit in one["name"] for unit in ("records", "rows", "tuples"))}
    counts["duplicates"] = weight * sum(one["doubled"] for one in result["findings"])
    counts["latency.results"] = result["consumer"]["latency"]["results"]
    return counts


def violated(result):
    return sorted(one["invariant"] for one in result["findings"] if one["verdict"] == "violated")


class ScaledCounts(unittest.TestCase):
    def test_each_stream_system_has_the_counts_and_limits_of_its_unscaled_run(self):
        limited = set()
        for name in CASES:
            with self.subTest(name):
                real, scaled = run(name), run(name, "scale=auto")
                self.assertGreaterEqual(scaled["scale"]["record_weight"], 5)
                self.assertEqual(violated(scaled), violated(real))
                expected, found = counts_of(real), counts_of(scaled)
                self.assertEqual(found.keys(), expected.keys())
                for count, value in expected.items():
                    delta = 0.1 * value + min(RECORDS_OF_A_SECOND / 2, 0.4 * value + 1000)
                    self.assertAlmostEqual(found[count], value, delta=delta, msg=count)
                notable = {key: real["accounting"][key] for key in LIMITED if real["accounting"][key] > 2000}
                self.assert_limits_decide(name, notable)
                limited |= notable.keys()
        self.assertCountEqual(limited, LIMITED)

    def assert_limits_decide(self, name, counts):
        """A range around each unscaled count holds, and half of it as a limit fails."""
        around = [f"expect.{key}={count // 2}..{count * 2}" for key, count in counts.items()]
        self.assertFalse({"accounting", "output-size"} & set(violated(run(name, "scale=auto", *around))))
        below = run(name, "scale=auto", *(f"expect.{key}=..{count // 2}" for key, count in counts.items()))
        self.assertEqual(sum(one["violations"] for one in below["findings"]
                             if one["invariant"] in ("accounting", "output-size")), len(counts))


class Sessions(unittest.TestCase):
    def test_results_that_only_the_end_of_the_input_closes_are_counted_if_there_are_no_others(self):
        job = ("job.operators.kept={from: events, session_window: {gap: 30s, aggregate: count}}", "start=warm",
               "workload={rate: 100/s, keys: 20, duration: 30s}", "scale=auto")
        self.assertEqual(run("barrier", *job)["counts"]["output_records"], 20)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
