#!/usr/bin/env python3
"""Counts the tests of a CTest run, and names each reason for which some were skipped."""

import argparse
import re
import sys
from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

GTEST_REASON = re.compile(r": Skipped\n(.+)")


def read_results(junit: Path, skipped: dict[str, list[str]]) -> tuple[int, int]:
    """Returns how many passed and failed. A test that could not run has failed, unless it skipped itself."""
    passed = failed = 0
    for case in ElementTree.parse(junit).iter("testcase"):
        skip = case.find("skipped")
        if case.get("status") == "run":
            passed += 1
        elif skip is not None and skip.get("message") == "SKIP_REGULAR_EXPRESSION_MATCHED":
            reason = GTEST_REASON.search(case.findtext("system-out", ""))
            skipped[reason[1] if reason else "no reason is given"].append(case.get("name", ""))
        elif case.get("status") != "disabled":
            failed += 1
    return passed, failed


def main(junit: Path, python_skips: Path, allowed: Path | None) -> int:
    skipped: dict[str, list[str]] = defaultdict(list)
    passed, failed = read_results(junit, skipped)
    for line in python_skips.read_text().splitlines() if python_skips.exists() else []:
        name, _, reason = line.partition("\t")
        skipped[reason].append(name)
    count = sum(map(len, skipped.values()))
    print(f"{passed} passed, {failed} failed" + (f", {count} skipped:" if count else ""))
    for reason, names in sorted(skipped.items()):
        print(f"  {len(names):>4}  {reason}, such as {min(names)}")
    if allowed is None:
        if count:
            print("`./dev setup --all` installs the programs that they need.")
        return 0
    beginnings = tuple(line for line in allowed.read_text().splitlines() if line and not line.startswith("#"))
    unlisted = [reason for reason in skipped if not reason.startswith(beginnings)]
    for reason in unlisted:
        print(f"CI must not skip a test for a reason that {allowed} lacks: {reason}")
    return 1 if unlisted else 0


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--allowed", type=Path, help="fail on a skip whose reason this file does not list")
    parser.add_argument("junit", type=Path)
    parser.add_argument("python_skips", type=Path, help="as tests/run_suite.py writes them")
    sys.exit(main(**vars(parser.parse_args())))
