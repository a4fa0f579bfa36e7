"""Compares how a job ends in the simulation and on a real Flink: whether it runs, and how much output it committed.

The scenarios are in endings/. endings.csv records what `./dev fidelity --measure flink` saw on
Flink 2.0.2 and Kafka 3.9.1.
"""
import csv
import dataclasses
import json
import pathlib
import subprocess
import tempfile

FOLDER = pathlib.Path(__file__).parent / "endings"
RECORDED = FOLDER.with_suffix(".csv")


@dataclasses.dataclass(frozen=True)
class Ending:
    failed: bool  # permanently
    checkpoints: int  # completed
    records: int  # in the input
    committed: int  # in the output, as a read_committed consumer sees it

    def kind(self):
        """What must agree. The counts depend on when the first checkpoint is triggered, which is random."""
        if self.failed:
            return "job failed"
        if self.checkpoints == 0:
            return "no checkpoint completed"
        if self.committed == self.records:
            return "all records committed"
        return "records lost" if self.committed < self.records else "records duplicated"

    def __str__(self):
        return f"{self.kind()}: {self.committed} of {self.records} records, {self.checkpoints} checkpoints"


def simulate(program, scenario):
    with tempfile.TemporaryDirectory() as folder:
        results = pathlib.Path(folder) / "results.json"
        done = subprocess.run([program, "run", scenario, "--seed", "1", "--failures", "", "--json", results],
                              check=False, capture_output=True, text=True)
        if not results.exists():
            raise RuntimeError(f"{scenario} did not run: {done.stderr}")
        (run,) = json.loads(results.read_text())["runs"]
    counts = run["counts"]
    failed = any(" job.failed " in line for line in run["timeline"])
    return Ending(failed, counts["checkpoints"], counts["input_records"], counts["output_records"])


def compare(name, simulated, real):
    """Prints both endings and returns whether they agree."""
    agree = simulated.kind() == real.kind()
    print(f"{name}: the job ends {'as predicted' if agree else 'DIFFERENTLY'}")
    print(f"  predicted  {simulated}\n  measured   {real}", flush=True)
    return agree


def compare_recorded(program):
    agree = True
    with open(RECORDED) as table:
        for row in csv.DictReader(table):
            real = Ending(row["failed"] == "yes", *(int(row[key]) for key in ("checkpoints", "records", "committed")))
            agree &= compare(row["scenario"], simulate(program, FOLDER / f"{row['scenario']}.yaml"), real)
    return agree
