# Pages: the pages that tests look at, made by the program as a user would make them, and tabs to look at them with.
import json
import os
import re
import subprocess
import tempfile
import unittest

from browser import Browser

WIDTHS = (1280, 500)
THEMES = ("light", "dark")
# An at-least-once job without a time limit, which waits for its only worker for minutes.
STALLED = """version: 2
system: barrier
assume: idle
name: stalled
engine: {profile: flink-2, slots: {provider: on_demand}, checkpoint: {interval: 20s}}
cluster: {workers: {count: 1}}
job:
  sources: {clicks: {partitions: 2}}
  sinks: {out: {from: clicks, mode: plain}}
workload: {rate: 10/s, duration: 5min}
faults: [{at: 35s, kill: worker-1, restart_after: 150s}]
"""
# The job of the README, with less input.
FAULTY = """version: 2
assume: idle
name: page-counts
system: flink
cluster: {workers: 3}
job:
  sources: {views: {partitions: 3}}
  operators: {per_page: {from: views, window: {tumbling: 10s, aggregate: count}}}
  sinks: {counts: {from: per_page}}
engine: {checkpoint: {interval: 10s}}
workload: {rate: 20/s, duration: 5min}
faults:
  - {at: 30s, crash: worker-1, for: 10s}
  - {at: 2min, partition: worker-2, for: 20s}
  - {at: 3min, delay: 200ms, for: 30s}
  - {at: 4min, duplicate: 10%, for: 30s}
expect: {recovery_time: 60s}
"""
# Some of them exceed this limit.
EIGHT_SCENARIOS = ("worker-killed", "worker-power-off", "broker-killed", "idle-crash", "worker-crash-partition",
                   "leader-killed", "coordinator-paused", "worker-pause-blip",
                   "--seeds", "2", "--set", "expect.recovery_time.max=2s", "--failures", "")


class Pages(unittest.TestCase):
    """For each name in `wanted`, an attribute with the path of the page and the results that make_NAME() writes."""

    wavetank = ""  # the program's path
    wanted = ("one", "many")

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory(prefix="wavetank-pages-")
        for name in cls.wanted:
            setattr(cls, name, getattr(cls, f"make_{name}")())
        cls.browser = Browser().__enter__()

    @classmethod
    def tearDownClass(cls):
        cls.browser.__exit__()
        cls.folder.cleanup()

    @classmethod
    def path(cls, name):
        return os.path.join(cls.folder.name, name)

    @classmethod
    def run_wavetank(cls, *arguments, **variables):
        return subprocess.run([cls.wavetank, *arguments], capture_output=True, text=True, cwd=cls.folder.name,
                              env=os.environ | variables)

    @classmethod
    def make(cls, name, *arguments):
        page, results = cls.path(f"{name}.html"), cls.path(f"{name}.json")
        # Several suites make the same pages, so they share their simulations.
        cache = os.path.join(os.path.dirname(cls.wavetank), "page-cache")
        run = cls.run_wavetank(*arguments, "--html", page, "--json", results, WAVETANK_CACHE=cache)
        if not os.path.exists(page):
            raise RuntimeError(run.stdout + run.stderr)
        with open(results) as file:
            return page, json.load(file)

    @classmethod
    def make_one(cls):
        return cls.make("one", "run", "worker-crash-partition", "--seed", "1", "--failures", "")

    @classmethod
    def make_many(cls):
        return cls.make("many", "run", *EIGHT_SCENARIOS)

    @classmethod
    def scenario(cls, name, text):
        with open(cls.path(f"{name}.yaml"), "w") as file:
            file.write(text)
        return f"{name}.yaml"

    @classmethod
    def make_faulty(cls):
        return cls.make("faulty", "run", cls.scenario("faulty", FAULTY), "--seeds", "2", "--failures", "")

    @classmethod
    def make_usual(cls):
        return cls.make("usual", "run", cls.scenario("faulty", FAULTY), "--usual-failures", "--seeds", "1",
                        "--failures", "")

    @classmethod
    def make_gate(cls):
        run = ("run", cls.scenario("stalled", STALLED), "--seeds", "4", "--failures", "")
        cls.run_wavetank(*run, "--set", "engine.heartbeat.timeout=20s", "--json", "baseline.json")
        cls.scenario("stalled", STALLED.replace("150s", "200s"))
        return cls.make("gate", *run, "--baseline", "baseline.json")

    @classmethod
    def make_stalled(cls):
        return cls.make("stalled", "run", cls.scenario("stalled", STALLED), "--seeds", "3", "--failures", "")

    @classmethod
    def make_tuned(cls):
        return cls.make("tuned", "tune", "checkpoint-interval", "--param", "engine.checkpoint.interval=20s,80s",
                        "--set", "engine.checkpoint.interval=20s", "--subject-to", "traffic < 1TB", "--runs", "14",
                        "--set", "workload.rate=2k/s", "--set", "usual_failures={all: skip, crash: {}}")

    @classmethod
    def make_compared(cls):
        return cls.make("compared", "compare", "idle-crash", "--vary", "engine.checkpoint.interval=1s,5s", "--seeds", "2")

    def tab(self, page, width=1280, **more):
        tab = self.browser.open(page, width, **more)
        self.addCleanup(tab.close)
        return tab

    def changed(self, page, change):
        """The page's text, changed, at a path of its own; its policy no longer forbids styles."""
        with open(page) as file:
            text = change(file.read())
        path = self.path("changed.html")
        with open(path, "w") as file:
            file.write(text)
        return path

    def replaced(self, page, old, new):
        """The page with a defect planted: its policy, which names the style it had, then allows any."""
        def plant(text):
            self.assertIn(old, text)
            return re.sub(r"style-src [^;]*;", "style-src 'unsafe-inline';", text.replace(old, new))
        return self.changed(page, plant)

    def views(self, *pages):
        """A tab with each page at each width in each theme, as it opens and with all that can be opened open, and what
        to call it."""
        for page in pages:
            for width in WIDTHS:
                for theme in THEMES:
                    tab = self.tab(page, width, theme=theme)
                    name = f"{os.path.basename(page)}, {width} pixels, {theme}"
                    yield tab, name
                    tab.evaluate("document.querySelectorAll('details').forEach(d => { d.open = true; })")
                    tab.evaluate("new Promise(done => setTimeout(done, 300))")
                    yield tab, name + ", everything open"
