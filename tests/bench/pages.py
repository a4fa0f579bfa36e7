"""Measures the heights of pages, and how quickly a suite of 600 scenarios opens and filters in Chromium.

Usage: pages.py PATH-OF-WAVETANK. The 600 scenarios are renamed copies of the results of eight.
"""

import importlib
import json
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

# First, because this file has the name of a module in that folder.
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "page"))
browsers = importlib.import_module("browser")
EIGHT = importlib.import_module("pages").EIGHT_SCENARIOS

COPIES = 75
REPETITIONS = 5
WIDTH, HEIGHT = 1280, 800

LOADED_MS = """Math.max(performance.getEntriesByType("navigation")[0].loadEventEnd,
                        performance.getEntriesByName("first-contentful-paint")[0].startTime)"""
# The time from an action until the frame after it has been drawn.
UNTIL_DRAWN_MS = """new Promise(done => {
    const began = performance.now();
    %s;
    requestAnimationFrame(() => setTimeout(() => done(performance.now() - began)));
})"""
TYPE = 'Object.assign(document.querySelector(".filter input"), {value: "%s"}).dispatchEvent(new Event("input"))'
ACTIONS = {
    "filter": TYPE % "power",
    "clear the filter": TYPE % "",
    "open a row": 'document.querySelector(".row > summary").click()',
}


def write_page(wavetank: str, folder: Path, name: str, *arguments: str) -> str:
    page = folder / f"{name}.html"
    command = [wavetank, *arguments, "--html", str(page)]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if not page.exists():
        raise RuntimeError(done.stderr)
    return str(page)


def multiplied(results: dict[str, Any]) -> dict[str, Any]:
    copies = range(COPIES)
    return results | {
        "scenarios": [one | {"name": f"{one['name']}-{copy}"} for copy in copies for one in results["scenarios"]],
        "runs": [run | {"scenario": f"{run['scenario']}-{copy}"} for copy in copies for run in results["runs"]],
        "planned": COPIES * results["planned"],
    }


def print_times(browser: Any, page: str) -> None:
    times: dict[str, list[float]] = {name: [] for name in ("open", *ACTIONS)}
    for _ in range(REPETITIONS):
        tab = browser.open(page, WIDTH, HEIGHT)
        times["open"].append(tab.evaluate(LOADED_MS))
        for name, action in ACTIONS.items():
            times[name].append(tab.evaluate(UNTIL_DRAWN_MS % action))
        tab.close()
    print(f"suite of {8 * COPIES}: {Path(page).stat().st_size / 1e6:.1f} MB; median of {REPETITIONS} times")
    for name, each in times.items():
        print(f"  {name}: {statistics.median(each):.0f} ms")


def main() -> None:
    wavetank = str(Path(sys.argv[1]).resolve())
    with tempfile.TemporaryDirectory() as name, browsers.Browser() as browser:
        folder = Path(name)
        run = write_page(wavetank, folder, "run", "run", "ad-attribution")
        eight = write_page(wavetank, folder, "eight", "run", *EIGHT, "--json", "eight.json")
        for title, page, goal in (("ad-attribution", run, 2500), ("suite of 8", eight, 1500)):
            height = browser.open(page, WIDTH, HEIGHT).evaluate("document.documentElement.scrollHeight")
            print(f"{title}: {height} pixels high (goal: under {goal})")
        (folder / "large.json").write_text(json.dumps(multiplied(json.loads((folder / "eight.json").read_text()))))
        print_times(browser, write_page(wavetank, folder, "large", "report", "large.json"))


if __name__ == "__main__":
    main()
