"""The laws of recovery time on generated jobs. tests/faults/recovery_laws.cc checks them on series.

WAVETANK_LAW_JOBS=100..599 checks those jobs in place of the first 24.
"""

import json
import os
import statistics
import sys
import unittest
from typing import Any

sys.dont_write_bytecode = True
from model_runs import ModelRun  # noqa: E402
from recovery_jobs import PERIOD, Job, Scenario, generate  # noqa: E402

SECOND = 10**9
SLACK = 2  # seconds by which a commit may always be late

Result = dict[str, Any]


def milliseconds(seconds: float) -> str:
    return f"{round(seconds * 1000)}ms"


def simulate(job: Job, duration: float, *faults: tuple[float, Scenario], seed: int = 1) -> Result:
    scenario = job.scenario | {
        "workload": job.scenario["workload"] | {"duration": milliseconds(duration)},
        "faults": [fault | {"at": milliseconds(at)} for at, fault in faults],
        "expect": {"recovery_time": {"max": "10min"}, "converge_within": "10min"},
    }
    run = ModelRun("".join(f"{key}: {json.dumps(value)}\n" for key, value in scenario.items()), f"--seed={seed}")
    assert run.result and run.result["findings"], run.printed
    return run.result


def recovery(result: Result) -> float:
    return max((each["total_ns"] for each in result["episodes"]), default=0) / SECOND


def unfinished(result: Result) -> bool:
    return any(each["censored"] for each in result["episodes"])


def same(one: float, other: float) -> bool:
    return abs(one - other) <= max(1, 0.1 * max(one, other))


class Laws:
    """Each law returns what breaks it, or nothing."""

    def __init__(self, job: Job):
        self.job = job
        self.fault = (job.at, job.fault)
        self.long = simulate(job, job.at + 70, self.fault)
        self.recovered = max((each["ended_ns"] / SECOND for each in self.long["episodes"]), default=job.at + 7)
        self.duration = self.recovered + 2 * job.cycle + 8
        self.short = simulate(job, self.duration, self.fault)
        self.harmless = simulate(job, job.at + 20, (job.at, {"pause": "workers", "for": "20ms"}))

    def more_input_changes_nothing(self) -> object:
        if unfinished(self.long) or unfinished(self.short) or not same(recovery(self.short), recovery(self.long)):
            return self.short["episodes"], self.long["episodes"]
        gaps = [each["consumer"]["longest_gap"] for each in (self.short, self.long) if each["consumer"]]
        return gaps if gaps and not same(*(gap["length_ns"] / SECOND for gap in gaps)) else None

    def whole_periods_change_nothing(self) -> object:
        def median(shift: int, seeds: int) -> float:
            fault = (self.job.at + shift, self.job.fault)
            runs = (simulate(self.job, self.duration + shift, fault, seed=seed + 1) for seed in range(seeds))
            return statistics.median(map(recovery, runs))

        if same(recovery(self.short), median(PERIOD, 1)):
            return None
        medians = median(0, 7), median(PERIOD, 7)
        return None if same(*medians) else medians

    def a_later_fault_changes_nothing(self) -> object:
        at = self.duration - 3
        later = [(at, self.job.fault)]
        if self.job.scenario["system"] != "celery":
            later.append((at + 1, {"surge": 1.5, "for": "1s"}))
        both = simulate(self.job, at + 10, self.fault, *later)
        earlier = {"episodes": [each for each in both["episodes"] if each["began_ns"] < (at - 1) * SECOND]}
        return None if same(recovery(earlier), recovery(self.short)) else (recovery(self.short), both["episodes"])

    def a_recovery_covers_the_lateness_from_the_first_effect(self) -> object:
        episodes = self.long["episodes"]
        if episodes and episodes[0]["began_ns"] != self.long["ledger"][0]["first_effect_ns"]:
            return episodes
        if not self.long["consumer"]:
            return None
        slowest, usual = (each["consumer"]["latency"]["max_ns"] / SECOND for each in (self.long, self.harmless))
        return (slowest, usual, episodes) if recovery(self.long) < slowest - usual - self.job.cycle - SLACK else None

    def the_end_of_the_input_hides_nothing(self) -> object:
        if recovery(self.long) < 8:
            return None
        cut = simulate(self.job, self.job.at + recovery(self.long) * 0.6, self.fault)
        shorter = recovery(cut) < recovery(self.long) and not same(recovery(cut), recovery(self.long))
        return (recovery(cut), recovery(self.long)) if shorter and not unfinished(cut) else None

    def a_harmless_fault_meets_the_limit(self) -> object:
        finding = next(each for each in self.harmless["findings"] if each["invariant"] == "recovery-time")
        return finding if self.harmless["episodes"] or finding["verdict"] != "holds" else None


LAWS = (
    Laws.more_input_changes_nothing,
    Laws.whole_periods_change_nothing,
    Laws.a_later_fault_changes_nothing,
    Laws.a_recovery_covers_the_lateness_from_the_first_effect,
    Laws.the_end_of_the_input_hides_nothing,
    Laws.a_harmless_fault_meets_the_limit,
)


class GeneratedJobs(unittest.TestCase):
    def test_every_job_keeps_the_laws(self) -> None:
        first, last = map(int, os.environ.get("WAVETANK_LAW_JOBS", "0..23").split(".."))
        for number in range(first, last + 1):
            laws = Laws(generate(number))
            for law in LAWS:
                with self.subTest(law.__name__, job=number):
                    self.assertIsNone(law(laws), laws.job)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
