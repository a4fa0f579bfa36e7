# Drives pages of results in a headless Chromium: what they show is what the JSON says, at two widths, in two themes,
# and on paper. each_page_test.py has the quick checks. Usage: page_test.py PATH-OF-WAVETANK.
import base64
import itertools
import os
import re
import sys
import unittest

from pages import EIGHT_SCENARIOS, WIDTHS, Pages

ROWS = """[...document.querySelectorAll("#scenarios tbody tr")].map(
    row => [...row.cells].map(cell => cell.firstChild.textContent.trim()))"""
TILES = """Object.fromEntries([...document.querySelectorAll(".tile")].map(
    tile => [tile.querySelector(".name").textContent, tile.querySelector(".figure").textContent]))"""
KEY_ROWS = """[...document.querySelectorAll(".row > summary")].map(
    row => [...row.querySelectorAll("strong, .figure")].map(cell => cell.textContent))"""
KEY_COLUMNS = """[...document.querySelectorAll(".row-head .cell")].map(cell => cell.textContent)"""
ZOOMS = """[...document.querySelectorAll(".zoom")].map(lane => parseFloat(lane.getAttribute("width")))"""


def spoken(ns):
    """A duration as for_people() of base/time.cc says it: three significant digits, or minutes and seconds."""
    minutes, seconds = divmod((ns + 500_000_000) // 1_000_000_000, 60)
    if minutes >= 2:
        return f"{minutes} min {seconds} s" if seconds else f"{minutes} min"
    for unit, size in (("s", 1_000_000_000), ("ms", 1_000_000), ("us", 1_000)):
        if ns >= size:
            value = ns / size
            return f"{value:.{max(0, 2 - (len(str(int(value))) - 1))}f} {unit}"
    return f"{ns} ns"


def worst_figures(results, name):
    """The key figures of a scenario, from its runs alone, including those at other phases."""
    phase_runs = [run for scenario in results["scenarios"] for run in scenario["phase_runs"]]
    runs = [run for run in results["runs"] + phase_runs if run["scenario"] == name]
    recoveries = [episode["ended_ns"] - episode["began_ns"] for run in runs for episode in run["episodes"]]
    lags = [run["peak_lag"] for run in runs if run["peak_lag"] is not None]
    return {
        "Recovery time": spoken(max(recoveries)) if recoveries else "–",
        "Output gap": spoken(max(run["consumer"]["longest_gap"]["length_ns"] for run in runs)),
        "Latency p99": spoken(max(run["consumer"]["latency"]["p99_ns"] for run in runs)),
        **({"Peak lag": f"{max(lags):,}"} if lags else {}),
        "Losses": f"{max(run['accounting']['lost'] for run in runs):,}",
        "Duplicates": f"{max(finding['doubled'] for run in runs for finding in run['findings']):,}",
    }


class Page(Pages):
    wanted = ("one", "many", "stalled", "tuned")

    def test_nothing_complains_and_nothing_is_wider_than_the_window(self):
        for tab, name in self.views(self.one[0], self.many[0], self.stalled[0], self.tuned[0]):
            self.assertEqual(tab.complaints, [], name)
            self.assertEqual(tab.evaluate("document.documentElement.scrollWidth - window.innerWidth"), 0, name)

    def test_a_report_of_the_results_is_the_page_that_the_run_wrote(self):
        for page, _ in (self.one, self.many, self.tuned):
            again = self.path("again.html")
            self.run_wavetank("report", page.replace(".html", ".json"), "-o", again)
            with open(page) as first, open(again) as second:
                self.assertEqual(first.read(), second.read())

    def test_a_style_that_the_policy_forbids_is_seen_as_a_complaint(self):
        page = self.changed(self.one[0], lambda text: text.replace("<main", '<main style="color:red"', 1))
        self.assertTrue(any("Content Security Policy" in text for text in self.tab(page).complaints))

    def test_the_tiles_are_the_worst_figures_of_the_runs(self):
        for page, results in (self.one, self.stalled):
            expected = worst_figures(results, results["scenarios"][0]["name"])
            self.assertEqual(self.tab(page).evaluate(TILES), expected)
            stored = {one["name"]: one["text"] for one in results["key_figures"][0]["figures"]}
            self.assertEqual({name: stored[name] for name in expected}, expected)
        self.assertNotEqual(expected["Duplicates"], "0", "a sum over the seeds would show")

    def test_a_suite_has_a_row_for_each_scenario_and_the_worst_is_first(self):
        page, results = self.many
        tab = self.tab(page)
        columns, rows = tab.evaluate(KEY_COLUMNS), tab.evaluate(KEY_ROWS)
        worst = sorted(results["scenarios"], key=lambda one: (one["conclusion"] != "failed", -one["recovery"]["max_ns"]))
        self.assertEqual(rows[0][0], worst[0]["name"])
        self.assertEqual(sorted(row[0] for row in rows), sorted(one["name"] for one in worst))
        for row in rows:
            expected = worst_figures(results, row[0])
            self.assertEqual(row[1:], [expected[name] for name in columns])

    def test_a_long_outage_without_a_limit_is_no_bare_pass(self):
        tab = self.tab(self.stalled[0])
        self.assertEqual(tab.evaluate('document.querySelector("h1").className'), "doubt")
        self.assertIn("no time limit", tab.evaluate('document.querySelector("h1").innerText'))
        recovery = self.stalled[1]["key_figures"][0]["figures"][0]
        self.assertEqual(tab.evaluate(TILES)["Recovery time"], recovery["text"])

    def test_the_first_screen_fits_a_phone(self):
        for page, _ in (self.many, self.stalled):
            outside = self.tab(page, 360).evaluate("""[...document.querySelectorAll("#verdict :is(.figure, .machine, td)")].filter(
                part => part.getBoundingClientRect().left < 0 || part.getBoundingClientRect().right > innerWidth
            ).map(part => part.textContent)""")
            self.assertEqual(outside, [])

    def test_the_table_of_scenarios_is_what_the_results_say(self):
        page, results = self.many
        for width in WIDTHS:
            rows = self.tab(page, width).evaluate(ROWS)
            self.assertEqual(len(rows), len(results["scenarios"]))
            for row in rows:
                scenario = next(one for one in results["scenarios"] if one["name"] == row[0])
                recovery = scenario["recovery"]
                quantiles = {q["percent"]: ("> " if q["unbounded"] else "") + spoken(q["value_ns"])
                             for q in recovery["quantiles"]}
                if 99 in quantiles:
                    self.assertLess(recovery["episodes"], 100)
                    quantiles[99] = "too few runs"
                self.assertEqual(row, [
                    scenario["name"],
                    {"passed": "✓ passed", "failed": "✗ failed", "inconclusive": "? inconclusive"}[scenario["conclusion"]],
                    str(scenario["runs"]), str(scenario["failing"]), quantiles.get(50, "–"),
                    quantiles.get(99, "–"), worst_figures(results, row[0])["Recovery time"],
                    spoken(scenario["recovery_limit_ns"]) if scenario["recovery_limit_ns"] else "–"])

    def test_a_click_on_a_head_sorts_and_a_second_one_the_other_way(self):
        tab = self.tab(self.many[0])
        figures = """[...document.querySelectorAll("#scenarios tbody tr")].map(row => Number(row.cells[3].dataset.value))"""
        click = 'document.querySelectorAll("#scenarios thead th button")[3].click()'
        tab.evaluate(click)
        failing = tab.evaluate(figures)
        self.assertEqual(failing, sorted(failing))
        self.assertEqual(tab.evaluate('document.querySelectorAll("#scenarios thead th")[3].ariaSort'), "ascending")
        tab.evaluate(click)
        self.assertEqual(tab.evaluate(figures), sorted(failing, reverse=True))

    def test_the_values_at_the_cursor_are_those_of_the_results(self):
        page, results = self.one
        samples = results["runs"][0]["progress"]
        behind = max(range(len(samples) - 1), key=lambda i: samples[i]["offered"] - samples[i]["read"])
        middle_ms = (samples[behind]["at_ns"] + samples[behind + 1]["at_ns"]) / 2e6
        tab = self.tab(page)
        strip = tab.box(".chart .strip")
        end = tab.evaluate('Number(document.querySelector(".timeline").dataset.end)')
        tab.move(strip["x"] + strip["width"] * middle_ms / end, strip["y"] + 50)
        tab.next_frame()
        backlog = f"{samples[behind]['offered'] - samples[behind]['read']:,}"
        self.assertEqual(tab.evaluate('document.querySelector(".gauge b").textContent'), backlog)
        self.assertIn(f"this run {backlog}", tab.evaluate('document.querySelector(".timeline details").textContent'))

    def test_dragging_zooms_all_lanes(self):
        tab = self.tab(self.one[0])
        strip = tab.box(".chart .strip")
        x, y, width = strip["x"], strip["y"] + 50, strip["width"]
        tab.move(x + width * 0.4, y, "mousePressed", button="left", buttons=1, clickCount=1)
        tab.move(x + width * 0.6, y, "mouseMoved", button="left", buttons=1)
        tab.move(x + width * 0.6, y, "mouseReleased", button="left", clickCount=1)
        tab.next_frame()
        (zoom,) = set(tab.evaluate(ZOOMS))
        self.assertAlmostEqual(zoom, 500, delta=5)
        tab.click(".whole")
        self.assertEqual(set(tab.evaluate(ZOOMS)), {100})
        self.assertEqual(tab.complaints, [])

    def test_the_theme_can_be_chosen(self):
        tab = self.tab(self.one[0])
        paper = "getComputedStyle(document.body).backgroundColor"
        light = tab.evaluate(paper)
        for _ in range(2):
            tab.evaluate('document.getElementById("theme").click()')
        self.assertEqual(tab.evaluate('document.getElementById("theme").textContent'), "Theme: dark")
        self.assertNotEqual(tab.evaluate(paper), light)
        self.assertEqual(tab.evaluate('(document.getElementById("theme").click(), ' + paper + ")"), light)

    def test_a_command_is_copied(self):
        tab = self.tab(self.many[0])
        tab.evaluate("navigator.clipboard.writeText = async text => { window.copied = text; }")
        tab.evaluate('document.querySelector("#failures .command button.copy").click()')
        failing = next(run for run in self.many[1]["runs"] if run["failing"])
        self.assertEqual(tab.evaluate("window.copied"), failing["reproduce"])

    def test_the_summary_is_copied_with_the_verdict(self):
        tab = self.tab(self.many[0])
        tab.evaluate("navigator.clipboard.writeText = async text => { window.copied = text; }")
        tab.evaluate('document.querySelector(".in-short button.copy").click()')
        self.assertEqual(tab.evaluate("window.copied").split("\n"), ["8 scenarios: failed.", *self.many[1]["answer"]])

    def test_no_table_is_cut_off(self):
        for page, width in itertools.product((self.one[0], self.many[0], self.tuned[0]), WIDTHS):
            tab = self.tab(page, width)
            tab.evaluate('document.getElementById("expand").click()')
            wide = tab.evaluate("""[...document.querySelectorAll(".scroll, pre")].filter(
                place => place.scrollWidth > place.clientWidth + 1).map(place => place.ariaLabel ?? place.textContent)""")
            self.assertEqual(wide, [], f"{page}, {width} pixels")

    def test_two_pages_are_printed_unless_the_sections_are_open(self):
        def pages(tab):
            paper = base64.b64decode(tab.call("Page.printToPDF", paperWidth=8.27, paperHeight=11.69)["data"])
            return len(re.findall(rb"/Type\s*/Page\b", paper))

        for page in (self.one[0], self.many[0]):
            tab = self.tab(page)
            self.assertLessEqual(pages(tab), 2, page)
            tab.evaluate('document.getElementById("expand").click()')
            self.assertGreater(pages(tab), 2, page)

    def managed(self):
        """A page with all that management asks for: more scenarios than paper has room for, a baseline and trends."""
        suite = ("run", *EIGHT_SCENARIOS, "--json")
        self.run_wavetank(*suite, self.path("before.json"))
        self.run_wavetank(*suite, self.path("now.json"), "--set", "engine.restart.initial=1500ms")
        for build in ("before", "now"):
            self.run_wavetank("history", "add", self.path(f"{build}.json"), "--db", self.path("builds"), "--build", build)
        page = self.path("managed.html")
        self.run_wavetank("report", self.path("now.json"), "--baseline", self.path("before.json"), "--history",
                          self.path("builds"), "-o", page)
        return page

    def test_trends_are_printed_as_a_short_table(self):
        tab = self.tab(self.managed())
        tab.call("Emulation.setEmulatedMedia", media="print")
        shown = """[...document.querySelectorAll("#history tbody tr")].filter(row => row.checkVisibility()).length"""
        self.assertEqual(tab.evaluate(shown), 4)


if __name__ == "__main__":
    Pages.wavetank = os.path.abspath(sys.argv.pop(1))
    unittest.main()
