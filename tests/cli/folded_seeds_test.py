"""A wide job runs its automatic seeds on the folded job first, and all of them whole when a limit is near."""

from program_case import ProgramCase, main

JOB = """\
version: 2
name: wide
system: flink
flink_high_availability: enabled
cluster:
  workers: {count: 6, slots: 2, cores: 2}
job:
  state: 2GB
  busy: 30%
  sources:
    payments: {partitions: 12}
  operators:
    balances: {from: payments, parallelism: 12, running_aggregate: {aggregates: {payments: count()}}}
  sinks:
    out: {from: balances, partitions: 12}
workload: {rate: 10k/s, duration: 6min, keys: {count: 1M}}
engine:
  checkpoint: {interval: 10s, incremental: true}
faults:
  - {id: crash, at: 20s, phase: any, crash: worker-3, for: 20s}
expect: {exactly_once: true, recovery_time: 4min}
"""


class FoldedSeeds(ProgramCase):
    def seeds(self, code, *words):
        """The seeds of the whole job, and the number of folded runs that stand for the others."""
        (self.folder / "job.yaml").write_text(JOB)
        self.printed = self.wavetank(code, "run", "job.yaml", "--no-margins", "--no-remedies", "--json=out.json",
                                     *words)
        results = self.json_of("out.json")
        return [int(run["seed"]) for run in results["runs"]], results["scenarios"][0]["folded_runs"]

    def test_a_job_far_from_its_limit_runs_fewer_seeds_and_says_so(self):
        seeds, folded = self.seeds(0, "--verbose")
        self.assertEqual((seeds[0], folded), (1, 3))
        self.assertLess(len(seeds), 3)
        self.assertIn("A folded job ran 3 seeds", self.printed)
        (self.folder / "out.json").rename(self.folder / "base.json")
        self.assertEqual(self.seeds(0, "--baseline", "base.json"), (seeds, 3))

    def test_a_failure_is_that_of_the_whole_job(self):
        self.seeds(1, "--set", "expect.recovery_time=10s")
        digest = self.json_of("out.json")["runs"][0]["digest"]
        self.assertEqual(self.seeds(1, "--set", "expect.recovery_time=10s", "--seed", "1"), ([1], 0))
        self.assertEqual(self.json_of("out.json")["runs"][0]["digest"], digest)

    def test_a_change_is_confirmed_whole_where_the_job_failed(self):
        (self.folder / "job.yaml").write_text(JOB)
        printed = self.wavetank(1, "run", "job.yaml", "--usual-failures", "--only", "silent-machine,store", "--set",
                                "expect.recovery_time=80s", "--json", "out.json")
        failures = [scenario["usual_failure"] for scenario in self.json_of("out.json")["scenarios"]]
        self.assertEqual({failure["id"]: failure["changed"]["estimated"] for failure in failures},
                         {"silent-machine": False, "store": True})
        self.assertIn("tried on a smaller copy of the job in 1 failure", printed)

    def test_compare_adds_seeds_only_to_the_variant_that_is_near_its_limit(self):
        (self.folder / "job.yaml").write_text(JOB)
        printed = self.wavetank(0, "compare", "job.yaml", "--vary", "expect.recovery_time=70s,4min", "--json=out.json")
        table = self.json_of("out.json")
        self.assertIn("the range over 3 seeds", printed)
        self.assertEqual([any("of 10 seeds" in note for note in variant["notes"]) for variant in table["variants"]],
                         [True, False])


if __name__ == "__main__":
    main()
