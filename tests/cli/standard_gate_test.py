#!/usr/bin/env python3
"""The gate judges an edit by the standard. Usage: standard_gate_test.py BINARY CATALOGUE [TEST...]."""

from own_cache import use_own_cache
from program_case import main
from standard_case import CRASH, FAILED, INCONCLUSIVE, PASSED, Job

setUpModule = use_own_cache


class Gate(Job):
    def test_slower_within_the_limits_is_green_with_its_headroom(self):
        self.baseline()
        self.deploy(heartbeat="3min")
        answer = self.gate(PASSED, "--format", "github")
        self.assertRegex(answer, r"Slower: lost node: recovery [^→]+→ [^,]+, which leaves .+? of its limit of 10 min")
        self.assertRegex(answer, r"::notice file=deployment.yaml,line=8,[^:]*::Slower: lost node")
        self.assertIn("WORSE THAN BEFORE", self.gate(FAILED, "--fail-on-slower"))

    def test_breaking_the_standard_is_red(self):
        self.baseline(expect="recovery_time: 4min")
        self.deploy(heartbeat="5min")
        answer = self.gate(FAILED)
        self.assertIn("Worse: lost node: recovery", answer)
        self.assertIn("set `heartbeat.timeout` back to `50s`", answer)

    def test_a_failure_that_breaks_it_already_is_red_only_if_it_worsens(self):
        self.baseline(expect="recovery_time: 90s")
        self.deploy(heartbeat="45s")
        self.assertIn("As in the baseline, the job fails in the lost node", self.gate(PASSED))
        self.deploy(heartbeat="3min")
        self.gate(FAILED)

    def test_a_weaker_standard_needs_acceptance(self):
        self.baseline()
        for change, item in (({"expect": "recovery_time: 20min"}, "expect.recovery_time.max=20min"),
                             ({"usual": "all: skip"}, "usual_failures.silent-machine=unset"),
                             ({"usual": "all: skip, silent-machine: {recovery_time: 1h}"},
                              "usual_failures.silent-machine.recovery_time=1h"),
                             ({"faults": CRASH.replace("dies", "other")}, "faults.dies=unset"),
                             ({"faults": CRASH.replace("20s", "1s")}, "faults.dies.restart_after=1s")):
            with self.subTest(item):
                self.describe(**change)
                self.assertIn(item, self.gate(INCONCLUSIVE))
                self.gate(PASSED, "--set", f"expect.accept=[{item}]")
        self.describe(usual="all: skip, silent-machine: {recovery_time: 5min}")
        self.gate(PASSED)

    def test_an_own_limit_that_drops_a_quantile_is_weaker(self):
        expect = "recovery_time: 10min, latency: {p99: 5min, max: 10min}"
        self.baseline(expect=expect)
        self.describe(expect=expect, usual="all: skip, silent-machine: {latency: 10min}")
        self.assertIn("weaker standard", self.gate(INCONCLUSIVE))

    def test_a_setting_that_can_stop_the_job_or_lose_state_is_not_one_of_speed(self):
        self.baseline()
        options = ("state.backend.rocksdb.compaction.style: FIFO", "state.changelog.enabled: 'true'",
                   "state.backend.rocksdb.memory.fixed-per-slot: 16g", "table.exec.mini-batch.enabled: 'true'",
                   "taskmanager.registration.timeout: 30s")
        self.deploy(options=options)
        self.gate(INCONCLUSIVE)
        keys = self.json_of("gate.json")["comparison"]["scenarios"][0]["changed_keys"]
        self.assertEqual([key["kind"] for key in keys], ["untested"] * len(options))

    def test_without_limits_one_line_accepts_one_change(self):
        self.baseline(expect="")
        self.deploy(heartbeat="3min")
        self.assertIn("--set 'expect.accept=[heartbeat.timeout=3min]'", self.gate(FAILED).replace('"', ""))
        accept = ("--set", "expect.accept=[heartbeat.timeout=3min]")
        self.assertIn("slower, accepted", self.gate(PASSED, *accept))
        self.deploy(heartbeat="4min")
        self.gate(FAILED, *accept)

    def test_the_direction_of_a_setting_that_the_model_lacks_decides(self):
        self.deploy(options=["pekko.ask.timeout: 60s"])
        self.describe()
        self.run_job(PASSED, "--json", "main.json")
        for timeout, code in (("90s", PASSED), ("20s", INCONCLUSIVE)):
            self.deploy(options=[f"pekko.ask.timeout: {timeout}"])
            self.gate(code)

    def test_a_parallelism_that_the_replicas_override_is_harmless(self):
        self.describe()
        manifest = self.folder / "deployment.yaml"
        for parallelism, more in (1, ["--json", "main.json"]), (2, ["--baseline", "main.json"]):
            self.deploy(parallelism=parallelism)
            manifest.write_text(manifest.read_text().replace("taskManager: {", "taskManager: {replicas: 1, "))
            answer = self.run_job(PASSED, *more)
        self.assertIn("harmless (taskManager.replicas overrides it)", answer)

    def test_a_change_of_speed_needs_headroom_in_every_failure(self):
        for limit, code in (("10min", PASSED), ("3min", INCONCLUSIVE)):
            self.baseline(expect=f"recovery_time: {limit}")
            self.deploy(options=["state.backend.rocksdb.thread.num: 4"])
            self.gate(code)


if __name__ == "__main__":
    main()
