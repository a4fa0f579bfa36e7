"""The longest output gap of each fault."""

import sys

sys.dont_write_bytecode = True
from model_runs import ModelCase, ModelRun, main  # noqa: E402

JOB = """cluster: {workers: {count: 2}, brokers: 1}
job:
  sources: {in: {partitions: 2}}
  sinks: {out: {from: in, mode: plain}}
workload: {rate: 10/s, duration: 60s}
engine: {heartbeat: {timeout: 20s}, checkpoint: {interval: 30s}}
"""


class FaultGaps(ModelCase):
    def test_each_fault_has_its_own_gap(self) -> None:
        faults = """faults:
  - {id: long, at: 10s, pause: workers, for: 8s}
  - {id: short, at: 35s, pause: workers, for: 3s}
  - {id: harmless, at: 50s, duplicate: {share: 10%}, for: 2s}
"""
        consumer = ModelRun(JOB + faults, "--seed=1").result["consumer"]
        gaps = {each["fault"]: each["length_ns"] for each in consumer["fault_gaps"]}
        seconds = {fault: round(length / 10**9) for fault, length in gaps.items()}
        self.assertEqual(seconds, {"long": 8, "short": 3, "harmless": 0})
        self.assertEqual(gaps["long"], consumer["longest_gap"]["length_ns"])

    def test_the_gap_of_a_job_that_never_recovers_is_a_lower_bound(self) -> None:
        faults = "faults: [{at: 10s, kill: workers, permanent: true}]\nexpect: {converge_within: 10s}\n"
        (gap,) = ModelRun(JOB + faults, "--seed=1").result["consumer"]["fault_gaps"]
        self.assertTrue(gap["censored"])
        self.assertGreater(gap["length_ns"], 50 * 10**9)


if __name__ == "__main__":
    main()
