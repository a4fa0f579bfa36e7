"""A small Flink job with a linked manifest, for the tests of a job's standard."""

from program_case import ProgramCase

PASSED, FAILED, USAGE, INCONCLUSIVE = 0, 1, 2, 6
SECOND = 10**9
DEPLOYMENT = """apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {{name: clicks}}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    execution.checkpointing.interval: {interval}
    heartbeat.timeout: {heartbeat}
    state.backend.type: rocksdb
    execution.checkpointing.incremental: "true"
    execution.checkpointing.dir: s3://example/checkpoints
    high-availability.type: kubernetes
    high-availability.storageDir: s3://example/ha
{options}
  jobManager: {{replicas: 2}}
  taskManager: {{resource: {{cpu: 1, memory: 4g}}}}
  job: {{parallelism: {parallelism}, upgradeMode: last-state}}
"""
SCENARIO = """version: 2
name: clicks
system: flink
settings_from: [deployment.yaml]
cluster: {{object_store: {{per_client: 150MB/s}}}}
job:
  sources: {{events: {{partitions: 2}}}}
  operators: {{per_key: {{from: events, running_aggregate: {{}}}}}}
  sinks: {{results: {{from: per_key, mode: transactional}}}}
  state: 1MB
  busy: {busy}
workload: {{rate: 2/s, duration: 2min}}
faults: {faults}
expect: {{{expect}}}
usual_failures: {{{usual}}}
"""
CRASH = "[{id: dies, at: 10s, kill: 'any 1 of owner-of(*)', restart_after: 20s}]"
LOST_NODE = "all: skip, silent-machine: {}"


class Job(ProgramCase):
    def deploy(self, interval="10s", heartbeat="50s", parallelism=1, options=()):
        lines = "\n".join(f"    {option}" for option in options)
        (self.folder / "deployment.yaml").write_text(
            DEPLOYMENT.format(interval=interval, heartbeat=heartbeat, parallelism=parallelism, options=lines))

    def describe(self, expect="recovery_time: 10min", usual=LOST_NODE, faults=CRASH, busy="20%"):
        (self.folder / "job.yaml").write_text(SCENARIO.format(expect=expect, usual=usual, faults=faults, busy=busy))

    def run_job(self, code, *words):
        return self.wavetank(code, "run", "job.yaml", "--failures", "", "--no-margins", *words)

    def report(self, code, *words):
        """The answer, and the rows by their ids."""
        answer = self.run_job(code, "--usual-failures", "--json", "report.json", *words)
        return answer, {row["id"]: row for row in self.json_of("report.json")["usual_failures"][0]["failures"]}

    def baseline(self, **scenario):
        self.deploy()
        self.describe(**scenario)
        self.run_job(PASSED, "--json", "main.json")

    def gate(self, code, *words):
        return self.run_job(code, "--baseline", "main.json", "--json", "gate.json", *words)

    def trials(self):
        return {trial["id"]: trial for trial in self.json_of("gate.json")["comparison"]["scenarios"][0]["trials"]}
