"""Incremental checkpoints in a configuration without a state backend. Usage: state_backend_test.py BINARY CATALOGUE."""

from program_case import ProgramCase, main

CONFIG = "execution.checkpointing.interval: 10s\nexecution.checkpointing.incremental: true\n"


class StateBackend(ProgramCase):
    def differences(self, code, config, *options):
        (self.folder / "config.yaml").write_text(config)
        self.output(0, "import", "flink", "config.yaml", "-o", "job.yaml", "--set=workload.rate=10/s",
                    "--set=job.state=10MB")
        self.output(code, "run", "job.yaml", "--seed=1", "--json=run.json", *options)
        return {each["name"] for each in self.json_of("run.json")["runs"][0]["differences"]}

    def test_without_a_backend_a_run_is_inconclusive_until_that_is_accepted(self):
        self.assertIn("state.backend.type", self.differences(6, CONFIG))
        self.differences(0, CONFIG, "--set=expect.accept=[state.backend.type]")

    def test_with_rocksdb_it_passes(self):
        self.assertNotIn("state.backend.type", self.differences(0, CONFIG + "state.backend.type: rocksdb\n"))


if __name__ == "__main__":
    main()
