#!/usr/bin/env python3
"""The plans of `./dev fidelity --measure` can be simulated, and its comparison reports each kind of miss.

Usage: drawn_plans_test.py BINARY CATALOGUE [TEST…]
"""

import sys
import unittest
from pathlib import Path
from unittest import mock

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "fidelity/plans"))

import compare  # noqa: E402
from outcome import Outcome  # noqa: E402
from plan import draw_plan  # noqa: E402

CLEAN, LOSING = Outcome(False, 0, 0, False, 10), Outcome(True, 1, 0, False, 10)


def missed(real: Outcome, seeds: list[Outcome], *, safe=False, inconclusive=False, copies=1) -> list[str]:
    """The goals that are missed, apart from the share of harmed runs."""
    plans = [compare.Comparison({"plan": 1, "safe": safe}, real, seeds, inconclusive)] * copies
    return [line.split(":")[0] for line, met in compare.goals(plans)[1:] if not met]


class DrawnPlans(unittest.TestCase):
    def test_each_kind_of_fault_takes_effect_in_each_application(self):
        plans = {}
        for plan in (draw_plan(1, number) for number in range(1, 400)):
            for kind in plan.fault.keys() & {"on", "drop", "reject", "reset_connections"}:
                if plan.settings.safe:
                    plans.setdefault((plan.application, kind), plan)
        self.assertEqual(len(plans), 16)
        for plan in plans.values():
            row = {"plan": plan.number, "scenario": plan.scenario(), "real": CLEAN._asdict(),
                   "calibration": ["job.busy=1%"]}
            with self.subTest(plan.number), mock.patch.object(compare, "SEEDS", 1):
                result = compare.simulate(str(Path(sys.argv[1]).resolve()), row, 1)
                self.assertEqual((result.inconclusive, result.failing_seeds()), (False, 0))

    def test_a_loss_that_no_seed_shows_is_a_miss_unless_the_prediction_is_inconclusive(self):
        self.assertEqual(missed(LOSING, [CLEAN]), ["real losses or duplicates that no seed shows"])
        self.assertEqual(missed(LOSING, [CLEAN, LOSING]), [])
        self.assertEqual(missed(LOSING, [CLEAN], inconclusive=True), [])
        self.assertEqual(missed(LOSING, [CLEAN], inconclusive=True, copies=5), ["inconclusive predictions"])

    def test_blaming_a_run_that_passes_is_a_miss(self):
        self.assertEqual(missed(CLEAN, [CLEAN, LOSING]), [])
        self.assertEqual(len(missed(CLEAN, [CLEAN, LOSING], safe=True)), 1)
        self.assertEqual(missed(CLEAN, [LOSING], copies=3), ["real runs that pass where every seed fails"])

    def test_the_error_is_that_of_the_median_seed_and_half_a_second_is_none(self):
        def error(real, *seeds):
            return compare.Comparison({}, CLEAN._replace(recovery_s=real),
                                      [CLEAN._replace(recovery_s=each) for each in seeds], False).error()
        self.assertEqual(error(10, 1, 7, None), 0.3)
        self.assertEqual(error(1, 1.5), 0)
        self.assertEqual(error(10, None), float("inf"))
        self.assertIsNone(error(None, 5))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
