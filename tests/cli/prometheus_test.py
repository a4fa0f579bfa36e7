"""`import --prometheus` on the recorded replies of a real Prometheus. Usage: prometheus_test.py BINARY CATALOGUE."""

import json
import os
import shutil
import sys
from pathlib import Path
from unittest import mock
from urllib.parse import unquote

from own_cache import use_own_cache
from program_case import ProgramCase, main

sys.path.insert(0, str(Path(__file__).parents[1] / "prometheus"))
from known_figures import figures_of, true_figures
from servers import BASIC_AUTHORIZATION, FLEET, LOADS, PASSWORD, USER, Server, load_recording

NOW, REPLIES = load_recording()
DAY = 86_400
USAGE_ERROR = 2
LIMIT = "--set=expect.recovery_time=10min"

setUpModule = use_own_cache


def recorded(path):
    return REPLIES.get(path, (404, "not recorded"))


def edited(marker, edit):
    """The recorded replies, of which `edit` changes the body of those to a request with the `marker`."""

    def reply(path):
        status, text = recorded(path)
        if marker not in unquote(path):
            return status, text
        body = json.loads(text)
        edit(body)
        return status, json.dumps(body)

    return reply


def scaled(factor):
    def edit(body):
        for series in body["data"]["result"]:
            series["values"] = [[time, str(float(value) * factor)] for time, value in series["values"]]

    return edit


class PrometheusCase(ProgramCase):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch.dict(os.environ, SOURCE_DATE_EPOCH=str(NOW), no_proxy="127.0.0.1"))
        shutil.copy(FLEET / "rendered.yaml", self.folder)
        self.job = self.folder / "job.yaml"

    def import_job(self, code, *options, reply=recorded, name="orders"):
        with Server(reply) as server:
            words = ["rendered.yaml", "--job", name, "-o", "job.yaml", "--prometheus", server.url, *options]
            return self.wavetank(code, "import", "flink", *words)

    def refresh(self, code, reply):
        with Server(reply) as server:
            return self.wavetank(code, "import", "flink", "job.yaml", "--prometheus", server.url)


class Import(PrometheusCase):
    def test_three_charts_get_their_true_load_and_a_report(self):
        with Server(recorded) as server:
            self.wavetank(
                0, "import", "flink", "rendered.yaml", "--link", "-o", "jobs", "--prometheus", server.url, LIMIT
            )
        for name, load in LOADS.items():
            measured = figures_of(self.folder / f"jobs/{name}.yaml", interval=load.interval)
            for figure, true in true_figures(load).items():
                self.assertAlmostEqual(measured[figure], true, delta=true / 10, msg=f"{figure} of {name}")
        self.assertIn("interval: 10s", (self.folder / "jobs/clicks.yaml").read_text())
        report = self.wavetank(0, "run", "jobs", "--usual-failures", "--only=crash", "--no-remedies", "--seed=1")
        self.assertIn("3 jobs under the usual failures: 3 passed", report)

    def test_an_interval_that_a_linked_file_gains_replaces_the_measured_one(self):
        self.import_job(0, "--link", name="clicks")
        manifest = self.folder / "rendered.yaml"
        stated = "flinkConfiguration:\n    execution.checkpointing.interval: 1min"
        manifest.write_text(manifest.read_text().replace("flinkConfiguration:", stated, 1))
        self.wavetank(0, "run", "job.yaml", "--seed=1", "--no-margins", "--json=run.json")
        self.assertGreater(self.json_of("run.json")["runs"][0]["consumer"]["latency"]["max_ns"], 55 * 10**9)

    def test_a_given_rate_scales_the_busy_share(self):
        self.import_job(0, "--set=workload.rate=2k/s")
        self.assertAlmostEqual(figures_of(self.job)["busy"], 2 * LOADS["orders"].busy, delta=0.07)

    def test_the_scenario_has_the_parallelism_with_which_the_job_ran(self):
        manifest = self.folder / "rendered.yaml"
        manifest.write_text(manifest.read_text().replace("parallelism: 2", "parallelism: 8"))
        self.assertIn("Prometheus has only 2 of 8 subtasks", self.import_job(USAGE_ERROR))
        autoscaled = 'flinkConfiguration:\n    job.autoscaler.enabled: "true"'
        manifest.write_text(manifest.read_text().replace("flinkConfiguration:", autoscaled))
        self.assertIn("The job ran with a parallelism of 2", self.import_job(0))
        self.assertNotIn("parallelism: 8", self.job.read_text())

    def test_an_interval_that_the_job_does_not_have_is_asked_for(self):
        manifest = self.folder / "rendered.yaml"
        manifest.write_text(manifest.read_text().replace("interval: 20s", "interval: 2s"))
        self.assertIn("completes a checkpoint every 20", self.import_job(USAGE_ERROR))

    def test_credentials_reach_the_server_and_no_output(self):
        token = "a-token-that-is-long"
        os.environ["WAVETANK_PROMETHEUS_TOKEN"] = token
        with Server(recorded, f"Bearer {token}") as server:
            text = self.wavetank(0, "import", "flink", "rendered.yaml", "-o", "by-token", "--prometheus", server.url)
        del os.environ["WAVETANK_PROMETHEUS_TOKEN"]
        with Server(recorded, BASIC_AUTHORIZATION) as server:
            words = ("import", "flink", "rendered.yaml", "-o", "by-password", "--prometheus")
            self.assertIn("set WAVETANK_PROMETHEUS_TOKEN", self.wavetank(USAGE_ERROR, *words, server.url))
            text += self.wavetank(USAGE_ERROR, *words, server.url.replace("//", f"//{USER}:{token}@"))
            text += self.wavetank(0, *words, server.url.replace("//", f"//{USER}:{PASSWORD}@"))
        scenarios = list(self.folder.glob("by-*/*.yaml"))
        self.assertEqual(len(scenarios), 6)
        text += "".join(file.read_text() for file in scenarios)
        self.assertNotIn(token, text)
        self.assertNotIn(PASSWORD, text)


class BadReplies(PrometheusCase):
    def assert_refused(self, reply, *parts):
        text = self.import_job(USAGE_ERROR, reply=reply)
        for part in parts:
            self.assertIn(part, text)
        self.assertFalse(self.job.exists())

    def test_an_empty_reply_names_the_metric_and_the_labels(self):
        pods = 'pod=~"orders-taskmanager-.*"'
        for metric, labels in (
            ("busyTimeMsPerSecond", pods),
            ("lastCheckpointFullSize", 'job_name="OrderTotals"'),
            ("lastCheckpointDuration", 'namespace="streaming"'),
        ):
            with self.subTest(metric):
                self.assert_refused(edited(metric, lambda body: body["data"]["result"].clear()), metric, labels)
        self.assert_refused(edited("/series", lambda body: body["data"].clear()), "numRecordsOutPerSecond{")

    def test_another_job_is_offered_and_never_taken(self):
        def only_clicks(body):
            body["data"] = [labels for labels in body["data"] if labels["job_name"] == "ClickFilter"]

        self.assert_refused(
            edited("/series", only_clicks), 'job_name="orders"', 'measured.labels=job_name="ClickFilter"'
        )

    def test_a_job_of_that_name_in_another_cluster_is_not_taken(self):
        def in_staging(body):
            body["data"] = json.loads(json.dumps(body["data"]).replace("shared-", "staging-"))

        text = self.import_job(USAGE_ERROR, name="payments", reply=edited("/series", in_staging))
        self.assertIn("from pods named shared-taskmanager-", text)

    def test_a_source_without_a_busy_time_is_not_left_out(self):
        def without_sources(body):
            results = body["data"]["result"]
            results[:] = [series for series in results if "Source" not in series["metric"]["task_name"]]

        self.assert_refused(edited("by (task_id", without_sources), "legacy SourceFunction")

    def test_a_partial_reply_is_refused(self):
        def without_first_subtasks(body):
            results = body["data"]["result"]
            results[:] = [series for series in results if series["metric"]["subtask_index"] != "0"]

        self.assert_refused(
            edited("by (task_id", without_first_subtasks), "busyTimeMsPerSecond{", "only 1 of at least 2"
        )
        self.assert_refused(
            edited("FullSize", lambda body: body.update(warnings=["a store is down"])),
            "lastCheckpointFullSize{",
            "a store is down",
        )
        self.assert_refused(lambda path: (200, recorded(path)[1][:-20]), "no complete reply")

    def test_two_jobs_with_the_same_labels_are_ambiguous(self):
        def with_twin(body):
            body["data"] += [labels | {"job_id": "f00d", "env": "staging"} for labels in body["data"]]

        first, second = edited("/series", with_twin), edited("count by", scaled(2))
        self.assert_refused(
            lambda path: (first if "/series" in path else second)(path), "several jobs", 'env="staging"'
        )


class Refresh(PrometheusCase):
    def test_a_refresh_changes_the_measured_values_and_keeps_every_edit(self):
        self.import_job(0, "--link", LIMIT)
        before = figures_of(self.job, interval=0)
        text = self.job.read_text().replace("10min}", "7min}  # agreed with the owners")
        text = text.replace(f"busy: {100 * before['busy']:.0f}%", "busy: 50%")
        self.job.write_text(text, newline="\r\n")
        self.assertIn("kept, because you have changed it", self.refresh(0, edited("FullSize", scaled(3))))
        now = figures_of(self.job, interval=0)
        self.assertAlmostEqual(now["state"] / before["state"], 3, delta=0.05)
        self.assertEqual((now["busy"], now["rate"]), (0.5, before["rate"]))
        lines = zip(text.splitlines(), self.job.read_text().splitlines(), strict=True)
        self.assertEqual([new for old, new in lines if old != new and "state" not in old and "size" not in old], [])
        self.assertEqual(self.job.read_bytes().count(b"\r\n"), text.count("\n"))

    def test_the_first_command_refreshes_a_scenario_that_has_been_edited(self):
        self.import_job(0, LIMIT)
        self.job.write_text(self.job.read_text().replace("10min", "7min"))
        self.import_job(0, LIMIT, reply=edited("sum by (operator_name)", scaled(1.5)))
        self.assertIn("7min", self.job.read_text())
        self.assertAlmostEqual(figures_of(self.job)["rate"], 1500, delta=150)

    def test_a_refresh_that_fails_changes_nothing(self):
        self.import_job(0)
        before = self.job.read_bytes()
        self.refresh(USAGE_ERROR, edited("FullSize", lambda body: body["data"]["result"].clear()))
        self.assertEqual(self.job.read_bytes(), before)

    def test_an_invalid_scenario_is_reported(self):
        self.import_job(0)
        self.job.write_text(self.job.read_text().replace("{mtbf", "[mtbf"))
        self.assertIn("the scenario is invalid", self.refresh(USAGE_ERROR, recorded))

    def test_a_refreshed_scenario_can_still_be_replaced(self):
        self.import_job(0)
        self.refresh(0, edited("FullSize", scaled(3)))
        self.import_job(0, LIMIT)
        self.assertIn("recovery_time", self.job.read_text())

    def test_an_answer_says_when_the_load_is_old(self):
        self.import_job(0)
        run = ("run", "job.yaml", "--seed=1", "--no-margins", "--html=page.html")
        self.assertNotIn("days old", self.wavetank(0, *run))
        os.environ["SOURCE_DATE_EPOCH"] = str(NOW + 45 * DAY)
        for text in (
            self.wavetank(0, *run),
            (self.folder / "page.html").read_text(),
            self.wavetank(0, "validate", "job.yaml"),
        ):
            self.assertIn("The load is 45 days old", text)


if __name__ == "__main__":
    main()
