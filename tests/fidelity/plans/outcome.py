"""What is compared of a run, real or simulated, and the file that keeps it."""
import json
from pathlib import Path
from typing import NamedTuple

MEASURED = Path(__file__).resolve().parent / "measured"
GUARANTEES = ("exactly-once", "at-least-once", "no-task-lost", "applied-once")


class Outcome(NamedTuple):
    failed: bool
    lost: int
    duplicated: int
    stalled: bool
    recovery_s: float | None  # None: it was unfinished, or the machine was busy

    def harmed(self) -> bool:
        return self.lost + self.duplicated > 0 or self.stalled


def outcome_of(run: dict) -> Outcome:
    """`run` is an element of `runs` in Wavetank's JSON."""
    findings = [each for each in run["findings"] if each["invariant"] in GUARANTEES]
    stalled = run["outcome"] == "not_converged"
    finished = not stalled and not any(each["censored"] for each in run["episodes"])
    recovery = max((each["total_ns"] for each in run["episodes"]), default=0)
    return Outcome(run["failing"], sum(each["lost"] for each in findings), sum(each["doubled"] for each in findings),
                   stalled, round(recovery / 1e9, 2) if finished else None)


def read_rows(path: Path) -> list[dict]:
    return [json.loads(line) for line in path.read_text().splitlines()] if path.exists() else []


def write_rows(path: Path, by_plan: dict[int, dict]) -> None:
    """Replaces the file at once, so that an interruption loses no figures."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.with_suffix(".new").write_text("".join(json.dumps(by_plan[each]) + "\n" for each in sorted(by_plan)))
    path.with_suffix(".new").replace(path)


def file_of(folder: Path, seed: int) -> Path:
    return folder / f"seed-{seed}.jsonl"
