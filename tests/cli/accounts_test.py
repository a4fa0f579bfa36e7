#!/usr/bin/env python3
"""The accounts of recorded failures, which rest on no pattern. Usage: accounts_test.py BINARY CATALOGUE."""

import copy
import functools
import gzip
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import written_traffic as written
from account_claims import false_claim
from full_check import by_size
from recorded_run import RecordedRun

BINARY = os.path.abspath(sys.argv[1])
RECORDS = Path(__file__).resolve().parents[1] / "tester/records"
JUDGED_BY_QUERY = {"skipped-on-replay"}
FAILURES = ["duplicated", "flink-1.20", "late-rebalance", "lost", "overwritten-offset", "pipeline", "stalled"] + [
    f"{path.parent.name}/{name}" for path in sorted(RECORDS.glob("*/*.gz"))
    if (name := path.name.removesuffix(".record.jsonl.gz")) not in JUDGED_BY_QUERY]
WITH_IDS = ["accounts/early-ack", "accounts/unsynced-service", "accounts/replication", "example-rabbitmq",
            "example-pulsar", "example-zookeeper"]
MS = 1_000_000
# In accounts/early-ack: the nodes, and the index of the input that tasks-1 had when it was killed at 4 s.
API, TASKS, RABBIT, LOST = 0, 1, 2, 22


def entries_of(name):
    with gzip.open(RECORDS / f"{name}.record.jsonl.gz", "rt") as lines:
        return [json.loads(line) for line in lines]


def parts(entries, kind):
    return [each[kind] for each in entries if kind in each]


def insert(entries, kind, part):
    """Adds an event or an exchange at its time."""
    earlier = [i for i, each in enumerate(entries) if kind in each and each[kind]["at_ns"] <= part["at_ns"]]
    entries.insert(earlier[-1] + 1, {kind: part})


def report(path, *options):
    """The exit code, the causes, and the advice of the findings."""
    done = subprocess.run([BINARY, "report", path, "--format", "json", "--fail-on-verdict", *options], text=True,
                          capture_output=True, check=False)
    run = json.loads(done.stdout)["runs"][0]
    return done.returncode, run["real"]["causes"], "".join(each.get("advice", "") for each in run["findings"])


@functools.cache
def accounts_of(name):
    return report(RECORDS / f"{name}.record.jsonl.gz", "--no-patterns")[1]


def judged(entries, *options):
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "changed.jsonl"
        path.write_text("".join(json.dumps(entry) + "\n" for entry in entries))
        return report(path, *options)


def cause_of(entries):
    (cause,) = judged(entries)[1]
    return cause


def undelivered(confirms):
    """accounts/early-ack, in which rabbit-1 restarts between the publish of the lost input and its delivery."""
    entries = [each for each in entries_of("accounts/early-ack")
               if "exchange" not in each or not (each["exchange"]["reply"] and LOST in each["exchange"]["inputs"])]
    publishes = [each for each in parts(entries, "exchange") if each["client"] == API and each["inputs"]]
    for each in publishes if confirms else []:
        insert(entries, "exchange", each | {"at_ns": each["at_ns"] + 1000, "reply": True, "inputs": []})
    for at, kind in (3900 * MS, "ended"), (3950 * MS, "started"), (3960 * MS, "ready"):
        insert(entries, "event", {"at_ns": at, "node": RABBIT, "kind": kind, "text": ""})
    return entries


def without_ids(entries, is_hidden=lambda message: True):
    return [{"exchange": each["exchange"] | {"inputs": []}} if "exchange" in each and is_hidden(each["exchange"])
            else each for each in entries]


def accepting(*entries):
    return "known_failures:" + "".join(f"\n  k{i}: {{{each}, reason: Ticket 7.}}" for i, each in enumerate(entries))


class LawsTest(unittest.TestCase):
    def test_without_some_or_all_ids_an_account_may_be_vaguer_but_claims_nothing_else(self):
        records = {name: entries_of(name) for name in by_size(quick=WITH_IDS[:3], full=WITH_IDS)} | {
            run.__name__: run().entries() for run in (
                written.never_reconnects, written.stops_writing, written.gets_no_more_work, written.writes_unconfirmed,
                written.outlives_its_writes, written.skips_failed_writes, written.pops, written.leaves_a_claim)}
        for name, entries in records.items():
            code, causes, _ = judged(entries)
            servers = {each["server"] for each in parts(entries, "exchange") if each["inputs"]}
            delivered = {index for each in parts(entries, "exchange")
                         if each["reply"] and each["treatment"] != "dropped" for index in each["inputs"]}
            for hidden in {frozenset(servers), *(frozenset({server}) for server in servers)}:
                with self.subTest(name, hidden=set(hidden)):
                    vague_code, vague, _ = judged(without_ids(entries, lambda each, at=hidden: each["server"] in at))
                    self.assertEqual((vague_code, sum(each["results"] for each in vague)),
                                     (code, sum(each["results"] for each in causes)))
                    for member, nothing in ("pattern", "unknown"), ("node", ""), ("service", ""):
                        named = {each[member] for each in causes}
                        # It is a special case of both: the reply and the read precede the write.
                        wider = {"early-reply", "unfinished-input"} if "stranded-in-store" in named else set()
                        self.assertLessEqual({each[member] for each in vague}, named | wider | {nothing},
                                             vague[0]["story"])
                    story = " ".join(each["story"] for each in vague)
                    for claim in "No write of it", "never waits":
                        if claim in story:
                            self.assertIn(claim, " ".join(each["story"] for each in causes))
                    for number in re.findall(r"Request (\d+) of \w+ never reached", story):
                        self.assertNotIn(int(number) - 1, delivered)

    def test_an_account_begins_with_what_a_fault_hit(self):
        for name in FAILURES:
            with self.subTest(name):
                self.assertRegex(accounts_of(name)[0]["account"],
                                 r"^(.{5,30}, the fault `\w+` hit |"
                                 r"\S+-\d+ (was (killed|down|paused)|got SIG|lost power|answered))")

    def test_every_stored_failure_has_an_account_with_a_title_and_one_decisive_step(self):
        for name in FAILURES:
            for cause in accounts_of(name):
                with self.subTest(name):
                    self.assertEqual((cause["pattern"], cause["cure"]), ("unknown", ""))
                    self.assertNotIn("unknown", cause["title"])
                    self.assertTrue(cause["account"] and cause["story"].startswith(cause["account"]))
                    self.assertEqual(sum(step["decisive"] for step in cause["steps"]), 1)

    def test_an_account_shows_no_message_and_names_no_end_that_its_record_lacks(self):
        for name in FAILURES:
            entries = entries_of(name)
            nodes = [node["name"] for node in entries[0]["header"]["nodes"]]
            messages = {(each["at_ns"] + each["delay_ns"], each["treatment"] == "dropped",
                         *(nodes[each[end]] for end in ["client", "server"][::-1 if each["reply"] else 1]))
                        for each in parts(entries, "exchange") if each["server"] < len(nodes)}
            kills = [each["at_ns"] / 1e9 for each in parts(entries, "event") if each["kind"] == "ended"]
            for cause in accounts_of(name):
                with self.subTest(name):
                    for step in (each for each in cause["steps"] if each["kind"] != "event"):
                        self.assertIn((step["at_ns"], step["kind"] != "message", step["from"], step["to"]), messages)
                    for at in re.findall(r"(?:was killed|lost power) at ([\d.]+) s", cause["account"]):
                        self.assertLess(min(abs(float(at) - each) for each in kills), 0.002)

    def test_a_cause_has_its_trigger_and_its_steps_as_fields(self):
        (cause,) = report(RECORDS / "lost.record.jsonl.gz")[1]
        (kill,) = (each for each in parts(entries_of("lost"), "event") if each["kind"] == "ended")
        self.assertEqual(cause["trigger"], {"event": "kill", "at_ns": kill["at_ns"], "node": "worker-1", "fault": ""})
        self.assertEqual([(each["event"], each["api"]) for each in cause["steps"]],
                         [("reply", "Fetch"), ("request", "OffsetCommit"), ("reply", "OffsetCommit"), ("kill", ""),
                          ("reply", "Fetch")])

    def test_a_step_does_not_get_the_error_of_another_partition(self):
        (cause,) = report(RECORDS / "causes/early-commit.pool.record.jsonl.gz")[1]
        (reply,) = (each for each in cause["steps"] if (each["event"], each["api"]) == ("reply", "Produce"))
        self.assertEqual((reply["text"], reply["error"]), ("reply to Produce of 0.445 s: ok, at offset 0", ""))

    def test_the_title_of_a_cause_in_a_pipeline_names_its_hop(self):
        cause = report(RECORDS / "pipeline.record.jsonl.gz")[1][0]
        (program,), (source,), target = (cause["hop"][each] for each in ("programs", "sources", "target"))
        self.assertRegex(cause["title"], f"^In {program}, between {source} and {target}: [a-z]")

    def test_a_pattern_changes_neither_the_account_nor_the_number_of_results(self):
        for name in "lost", "pipeline", "causes/late-end-txn", "causes/no-reconnect", "accounts/early-ack":
            with self.subTest(name):
                causes = report(RECORDS / f"{name}.record.jsonl.gz")[1]
                self.assertNotEqual(causes[0]["pattern"], "unknown")
                self.assertTrue(causes[0]["story"].startswith(causes[0]["account"]))
                self.assertIn(causes[0]["account"], [each["account"] for each in accounts_of(name)])
                self.assertEqual(*(sum(each["results"] for each in both) for both in (causes, accounts_of(name))))

    def test_without_kafka_no_cause_speaks_of_it(self):
        for entries in entries_of("accounts/early-ack"), entries_of("accounts/unsynced-service"), undelivered(False):
            self.assertNotRegex(json.dumps(judged(entries)[1]), r"(?i)offset|partition|group|kafka")


@functools.cache
def stored_failures():
    """Each stored record that has a cause, including those of earlier releases, with its causes."""
    found = []
    for path in sorted(RECORDS.parents[1].glob("**/*.record.jsonl.gz")):
        if path.name.removesuffix(".record.jsonl.gz") not in JUDGED_BY_QUERY and (causes := report(path)[1]):
            with gzip.open(path, "rt") as lines:
                found.append((path.name, RecordedRun([json.loads(line) for line in lines]), causes))
    return found


class ClaimsTest(unittest.TestCase):
    def test_each_claim_of_each_stored_account_holds_in_its_record(self):
        self.assertGreater(len(stored_failures()), 50)
        for name, run, causes in stored_failures():
            for cause in causes:
                with self.subTest(name):
                    self.assertEqual(false_claim(run, cause["account"]), "", cause["account"])

    def test_each_wrong_time_and_node_is_noticed(self):
        def later(time):
            return f"{float(time[0]) + 1:.3f}"

        for name, run, causes in stored_failures():
            account = causes[0]["account"]
            changes = [(each, later(each)) for each in re.finditer(r"(?<!by )\b\d+\.\d{3}(?= s)", account)] + [
                (each, "nobody-1") for each in re.finditer(f"(?:{'|'.join(run.nodes)})(?!/)", account)]
            for old, new in changes:
                with self.subTest(name, changed=account[max(old.start() - 30, 0):old.end()]):
                    self.assertTrue(false_claim(run, account[:old.start()] + new + account[old.end():]))

    def test_the_false_claims_of_an_earlier_release_are_noticed(self):
        entries = entries_of("accounts/no-resubscribe")
        run = RecordedRun(entries)
        (down,), (_, start) = run.events_of("rabbit-1", "ended"), run.events_of("rabbit-1", "started")
        for account in ("Request 40 of orders never reached a worker: rabbit-1 was down then.",
                        f"rabbit-1 was down from {down['at'] - 0.0005:.3f} s to {start['at'] - 0.0005:.3f} s.",
                        "Request 1 of orders never reached a worker.",
                        "Request 40 of orders. At the end, rabbit no longer had it.",
                        "The moon was full."):
            with self.subTest(account):
                self.assertTrue(false_claim(run, account))

    def test_a_reply_in_a_diagram_names_a_request_above_it(self):
        replies = 0
        for name, _, causes in stored_failures():
            for cause in causes:
                for place, step in enumerate(cause["steps"]):
                    is_delivery = re.match(r"(offsets?|request) \d.* of |its last input", step["text"])
                    if step["event"] != "reply" or is_delivery:
                        continue
                    with self.subTest(name, reply=step["text"]):
                        api, at = re.match(r"(?:reply to (\w+)|next message after that) of (\S+) s",
                                           step["text"]).groups()
                        self.assertIn((step["to"], step["from"], api or "", round(float(at) * 1000)), [
                            (each["from"], each["to"], each["api"], int(each["at_ns"] / MS))
                            for each in cause["steps"][:place] if each["event"] == "request"])
                        replies += 1
        self.assertGreater(replies, 30)

    def test_a_remedy_names_only_products_of_its_run(self):
        products = {"Storm": "tuple|topology|anchor", "Kafka Streams": "Kafka Streams", "rdkafka": "librdkafka",
                    "rabbitmq": "RabbitMQ|publisher confirm", "redis": r"Redis|\bpop\b",
                    "postgresql": "replication slot"}
        for name, run, causes in stored_failures():
            used = run.scenario + " ".join({each.get("client_id", "") for each in run.requests})
            used += " ".join(str(each.get("fields")) for each in run.requests if each["api"] == "ApiVersions")
            for product, words in products.items():
                with self.subTest(name, product=product):
                    if product not in used:
                        self.assertNotRegex(" ".join(cause["cure"] for cause in causes), words)


def with_queues(name, *queues):
    """A stored record, in which the queues have these members in place of those of its only one."""
    entries = entries_of(name)
    (contents,) = entries[-1]["ending"]["contents"]
    contents["queues"] = [contents["queues"][0] | each for each in queues]
    return entries


class QueuesTest(unittest.TestCase):
    """The records are of aio-pika 9.4.1 on RabbitMQ, pg-logical-replication 2.3.1, and a consumer of a Redis stream."""

    def test_a_consumer_that_reconnects_without_its_subscription_is_stuck(self):
        _, (cause,), advice = judged(entries_of("accounts/no-resubscribe"))
        self.assertEqual((cause["pattern"], cause["node"], advice), ("stuck-program", "worker-1", ""))
        self.assertRegex(cause["account"], r"worker-1 is alive and reconnected to rabbit-1 .* `orders` of rabbit had "
                                           "31 messages waiting, 0 taken, and no consumer")
        self.assertRegex(cause["cure"], "^Subscribe again")
        self.assertNotIn("reconnect", cause["cure"])

    def test_without_the_servers_answer_there_are_facts_and_no_remedy(self):
        entries = entries_of("accounts/no-resubscribe")
        entries[-1]["ending"]["contents"] = []
        for cause in judged(entries)[1]:
            self.assertEqual(cause["cure"], "")
            self.assertEqual(false_claim(RecordedRun(entries), cause["account"]), "", cause["account"])

    def test_the_figures_of_a_queue_choose_the_remedy(self):
        for queues, pattern, cure in (
                ([{"consumers": 1, "taken": 10}], "held-input", "give its input back"),
                ([{"consumers": 1}], "stuck-program", "The loop that reads"),
                ([{}, {"name": "control", "waiting": 0, "consumers": 1}], "stuck-program", "Subscribe again"),
                ([{"waiting": 0}], "unknown", "^$")):
            with self.subTest(queues):
                cause = judged(with_queues("accounts/no-resubscribe", *queues))[1][0]
                self.assertEqual(cause["pattern"], pattern)
                self.assertRegex(cause["cure"], cure)

    def test_a_timer_that_acknowledges_during_retries_is_told_from_the_program(self):
        _, (cause,), advice = judged(entries_of("accounts/timer-acknowledges"))
        self.assertEqual((cause["pattern"], cause["results"], cause["trigger"]["event"], advice),
                         ("early-ack", 41, "kill", ""))
        self.assertRegex(cause["account"], "answered 503.* was killed.* between two attempts.* no longer had it as")
        self.assertEqual([(step["from"], step["to"]) for step in cause["steps"] if step["decisive"]],
                         [("worker-1", "postgres-1")])
        self.assertRegex(cause["cure"], "A timer or a keepalive.* replication slot")
        self.assertNotRegex(cause["cure"], "Acknowledge it only|Retry")

    def test_an_input_that_its_slot_still_has_was_not_acknowledged(self):
        lost = list(range(19, 60))
        cause = cause_of(with_queues("accounts/timer-acknowledges", {"waiting": 41, "waiting_inputs": lost}))
        self.assertIn("postgres still has it as waiting", cause["account"])
        self.assertNotEqual(cause["pattern"], "early-ack")
        # A change without an id may be any input.
        cause = cause_of(with_queues("accounts/timer-acknowledges", {"waiting": 41, "listed": False}))
        self.assertEqual((cause["pattern"], cause["cure"]), ("unfinished-input", ""))

    def test_a_stream_shows_who_holds_an_entry_and_that_nobody_reads(self):
        for name, pattern, fact in (
                ("causes/held-input", "held-input", r"is still running.* as taken.* 5 taken by `shipper-\d+`"),
                ("accounts/ended-loop", "stuck-program", "has got no input from redis.* as waiting")):
            with self.subTest(name):
                cause = cause_of(entries_of(name))
                self.assertEqual(cause["pattern"], pattern)
                self.assertRegex(cause["account"], fact)
                self.assertNotIn("reconnect", cause["cure"])


class AccountsTest(unittest.TestCase):
    def test_each_kind_of_damage_is_told_by_its_own_steps(self):
        for name, expected in {
            "accounts/early-ack": "had taken 1 input without a result.* to tasks-1, which was killed",
            "lost": "delivered to worker-1, which acknowledged it and was killed.* never delivered again",
            "pipeline": "delivered from placed to billing-1, which acknowledged it",
            "causes/ignored-send-failure": "answered with NOT_ENOUGH_REPLICAS, and acknowledged it",
            "causes/dropped-at-rebalance": "acknowledged it and released orders/. to worker-2",
            "causes/offset-reset": "never reached a worker.* went on with offset",
            "causes/fresh-idempotency-key": "was killed.* delivered again at .* to worker-1",
            "causes/unsaved-state": "worker-1, which got SIGTERM .* acknowledged 3 of them. 1 of the 4 was delivered",
            "causes/overtaken-retry": "behind the one .* NOT_ENOUGH_REPLICAS",
            "causes/no-reconnect": "broker-1 was down from 3.001 s until its restart at 23.001 s",
            "causes/ignored-send-failure.flink": "NOT_ENOUGH_REPLICAS.* completed checkpoint 3",
            "flink-1.20": "coordinator-1 was killed.* restarted without a checkpoint",
        }.items():
            with self.subTest(name):
                self.assertRegex(accounts_of(name)[0]["account"], expected)

    def test_no_message_to_an_unparsed_service_counts_as_an_acknowledgement(self):
        cause = cause_of(entries_of("accounts/early-ack"))
        self.assertEqual(cause["pattern"], "unfinished-input")
        self.assertNotIn("acknowledg", cause["story"] + json.dumps(cause["steps"]))

    def test_a_second_delivery_explains_a_duplicate(self):
        entries = entries_of("accounts/early-ack")
        header = entries[0]["header"]
        header["scenario"] = header["scenario"].replace("format: jsonl", "format: jsonl, guarantee: exactly_once")
        own = next(i for i, each in enumerate(entries)
                   if "stream" in each and (each["stream"]["name"], each["stream"]["reference"]) == ("shipped", 0))
        entries.insert(own + 1, copy.deepcopy(entries[own + 1]))
        delivery = next(each for each in parts(entries, "exchange") if each["reply"] and each["inputs"] == [0])
        insert(entries, "exchange", delivery | {"at_ns": 9000 * MS, "connection": 99})
        (cause,) = (each for each in judged(entries)[1] if each["pattern"] == "repeated-effect")
        self.assertRegex(cause["account"], "Request 1 of orders .* was killed.* delivered again at .* by rabbit-1")

    def test_the_switch_needs_a_record(self):
        done = subprocess.run([BINARY, "report", __file__, "--no-patterns"], text=True, capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, 2)
        self.assertIn("needs one run record", done.stderr)


class StuckTest(unittest.TestCase):
    def test_a_program_that_never_returns_to_a_server_is_stuck_with_and_without_ids(self):
        for entries, expected in (
                (written.never_reconnects().entries(),
                 r"^queue-1 was down from 2.100 s until its restart at 3.100 s. worker-1 is alive, but lost its "
                 r"connection at 2.100 s and has sent nothing to queue since.* "
                 r"Every later result is missing from rows"),
                (written.stops_writing().entries(), "has sent nothing to db since.* still sent messages to queue"),
                (entries_of("accounts/replication"), r"has sent nothing to hook since its call at 2\.238 s")):
            for record in entries, without_ids(entries):
                _, (cause,), advice = judged(record)
                self.assertEqual((cause["pattern"], cause["node"], advice), ("stuck-program", "worker-1", ""))
                self.assertRegex(cause["account"], expected)
                self.assertRegex(cause["cure"], "reconnect.* or exit")

    def test_a_program_that_gets_no_work_is_silent_but_not_stuck(self):
        _, (cause,), advice = judged(written.gets_no_more_work().entries())
        self.assertEqual((cause["pattern"], cause["node"]), ("unknown", ""))
        self.assertIn("worker-1 is alive, but has sent nothing to db since 2.011 s", cause["account"])
        self.assertIn("converge_within", advice)


class MistakesTest(unittest.TestCase):
    def test_one_mistake_has_one_cause_whose_cure_fits(self):
        for run, results, pattern, cure in (
                (written.writes_unconfirmed(), 25, "unconfirmed-write", "confirm each write"),
                (written.outlives_its_writes(), 2, "unconfirmed-write", "confirm each write"),
                (written.skips_failed_writes(), 5, "unconfirmed-write", "until the write is confirmed"),
                (written.pops().search([]), 1, "early-ack", "does not remove it on delivery"),
                (written.pops(deploy=True), 1, "stranded-at-deploy", "take over the unfinished work"),
                (written.leaves_a_claim(), 1, "stranded-in-store", "give each claim an expiry")):
            with self.subTest(cure):
                _, (cause,), advice = judged(run.entries())
                self.assertEqual((cause["results"], cause["pattern"], cause["node"], advice),
                                 (results, pattern, "worker-1", ""))
                self.assertIn(cure, cause["cure"])

    def test_a_program_that_retries_and_gives_up_is_not_told_to_retry(self):
        run = written.skips_failed_writes()
        for order in range(10, 15):
            for after in 40, 80:
                run.message(written.sent_ms(order) + after, written.DB, order, lost=True)
        cause = cause_of(run.entries())
        self.assertEqual(cause["pattern"], "unconfirmed-write")
        self.assertRegex(cause["cure"], "^The retries end before the outage")

    def test_a_program_with_transactions_is_not_told_to_use_them(self):
        for name, cure in (("duplicated", "^The transaction had"),
                           ("causes/offset-outside-transaction", "^Write results")):
            self.assertRegex(report(RECORDS / f"{name}.record.jsonl.gz")[1][0]["cure"], cure)

    def test_an_entry_for_the_former_name_of_a_cause_still_matches(self):
        by_check = [f"check: at-least-once, fault: {fault}" for fault in ("F1 drop", "F2 kill")]
        for run, entries, code in (
                (written.writes_unconfirmed(), ["cause: unconfirmed-write, fault: drop"], 0),
                (written.writes_unconfirmed(), by_check, 0),
                (written.writes_unconfirmed(), by_check[:1], 1),
                (written.never_reconnects(), ["check: at-least-once, fault: F1 kill"], 0),
                (written.never_reconnects(), ["cause: early-ack, fault: kill"], 1),
                (written.pops(deploy=True), ["cause: early-ack, fault: kill"], 0),
                (written.pops(), ["cause: early-ack, fault: kill"], 0),
                (written.pops().search([(10, "taken", {})]), ["cause: early-ack, fault: kill"], 0),
                (written.pops(), ["cause: stale-state, fault: kill"], 1),
                (written.pops(), ["cause: stranded-at-deploy, fault: kill"], 1)):
            with self.subTest(entries):
                self.assertEqual(judged(run.entries(accepting(*entries)))[0], code)

    def test_a_shared_key_blames_nobody_and_the_kill_comes_first(self):
        (cause,) = accounts_of("accounts/shared-key")
        self.assertEqual(cause["node"], "")
        self.assertRegex(cause["account"], r"^worker-2 was killed at 3\.\d+ s, and ended with \d+ of its \d+ inputs "
                                           r"acknowledged.* worker-2, which .* was killed.* worker-1, .* released")
        self.assertEqual([step["text"] for step in cause["steps"] if step["decisive"]], ["is killed"])


class SearchTest(unittest.TestCase):
    def test_a_row_proves_an_unfinished_job_only_if_finished_jobs_look_different(self):
        def jobs(finished, lost, orders=written.ORDERS):
            return [(order, f"job:{order + 500}", lost if order == 10 else finished) for order in orders]

        for rows, pattern, fact in (
                ([], "early-ack", "queue no longer had it"),
                ([(10, "taken:4f2", {})], "not-redelivered", r"still has it in `taken:\*`.* stopped waiting 19.8 s"),
                (jobs({"state": "done"}, {"state": "active"}), "not-redelivered", "with `active` as `state`"),
                (jobs({"data": "", "ended": ""}, {"data": ""}), "not-redelivered", "without the `ended`"),
                (jobs({"state": "done"}, {"state": "done"}), "unfinished-input", "does not show whether"),
                (jobs({}, {}, [10, 38, 39]), "unfinished-input", "does not show whether")):
            with self.subTest(fact):
                code, (cause,), _ = judged(written.pops().search(rows).entries())
                self.assertEqual((code, cause["pattern"]), (1, pattern))
                self.assertRegex(cause["account"], fact)

    def test_a_row_that_the_consumer_may_have_written_needs_the_whole_input(self):
        for fields, pattern in ({"value": ""}, "unfinished-input"), ({"wavetank.whole": ""}, "not-redelivered"):
            run = written.pops().search([(10, "lock", fields)])
            run.message(2203, written.QUEUE, 10)
            self.assertEqual(cause_of(run.entries())["pattern"], pattern)

    def test_a_failed_search_proves_nothing(self):
        run = written.pops().search([])
        run.contents[0]["unreadable"] = "no connection"
        self.assertEqual(cause_of(run.entries())["pattern"], "unfinished-input")

    def test_an_encoded_row_does_not_devalue_the_rows_that_were_found(self):
        run = written.pops().search([(10, "taken", {})])
        run.contents[0]["unreadable"] = "one of its values may be a compressed or encoded job"
        self.assertEqual(cause_of(run.entries())["pattern"], "not-redelivered")

    def test_an_input_that_its_source_still_has_was_not_abandoned(self):
        run = written.skips_failed_writes().search([(order, "pending", {}) for order in range(10, 15)])
        self.assertEqual({cause["pattern"] for cause in judged(run.entries())[1]}, {"not-redelivered"})


class ServiceTest(unittest.TestCase):
    def test_a_queue_is_blamed_for_the_inputs_that_no_consumer_can_have_removed(self):
        for run, pattern, service in (
                (written.queue_loses_power(), "unsynced-write", "queue"),
                (written.queue_loses_power(delivered=(8, 9, 10), again=[8]), "unsynced-write", "queue"),
                (written.queue_loses_power(delivered=(8, 9, 10), syncs=False), "unsynced-write", "queue"),
                (written.queue_loses_power(delivered=(8, 9, 10)), "undelivered-after-restart", ""),
                (written.queue_loses_power().search([(9, "jobs", {}), (10, "jobs", {})]), "unknown", "")):
            with self.subTest(pattern):
                self.assertEqual({(cause["pattern"], cause["service"]) for cause in judged(run.entries())[1]},
                                 {(pattern, service)})

    def test_a_service_that_loses_an_answered_write_is_blamed_and_can_be_accepted(self):
        for power, pattern in (True, "unsynced-write"), (False, "lost-by-service"):
            entries = [each for each in entries_of("accounts/unsynced-service") if power or "disk" not in each]
            cause = cause_of(entries)
            self.assertEqual((cause["pattern"], cause["service"]), (pattern, "nats"))
            self.assertIn("The service nats lost", cause["title"])
            self.assertIn("not to the application", cause["cure"])
            entries[0]["header"]["scenario"] += (
                f"known_failures: {{cache: {{cause: {pattern}, fault: power_off, reason: It is a cache.}}}}\n")
            self.assertEqual((judged(entries)[0], judged(entries, "--no-patterns")[0]), (0, 0))

    def test_a_publish_without_a_confirm_is_the_applications_loss(self):
        cause = cause_of(undelivered(confirms=False))
        self.assertEqual((cause["pattern"], cause["service"], cause["node"]), ("early-reply", "", "api-1"))

    def test_a_queue_is_blamed_only_if_it_cannot_have_kept_the_message(self):
        entries = undelivered(confirms=True)
        cause = cause_of(entries)
        self.assertEqual((cause["pattern"], cause["service"]), ("undelivered-after-restart", ""))
        cause = cause_of([each for each in entries if "disk" not in each])
        self.assertEqual((cause["pattern"], cause["service"]), ("lost-by-service", "rabbit"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1] + sys.argv[3:])
