#!/usr/bin/env python3
"""`wavetank verify --id`: verdicts, sources, timing, reports and resources. Arguments: PROGRAM CATALOGUE."""

import gzip
import json
import os
import random
import re
import resource
import signal
import sqlite3
import subprocess
import sys
import unittest
from collections import Counter
from contextlib import closing

from verifying import PROGRAM, START, Record, VerifyCase, console, kcat, kinesis, lines, log, rpk

VALUES = [{"id": i, "key": f"user-{i % 3}", "amount": i % 7} for i in range(40)]
FILES = "--input", "in", "--output", "out"


class ById(VerifyCase):
    def by_id(self, source, sink, *options, status):
        self.write("in", source)
        self.write("out", sink)
        return self.verify(*FILES, "--id", "payload.id", *options, status=status)


def with_fields(values, **fields):
    return [{**value, **fields} for value in values]


class SharedFields(ById):
    DAMAGED = (*VALUES[:5], {**VALUES[5], "amount": 99}, *VALUES[6:])

    def test_a_field_that_differs_in_some_records_fails_in_every_format(self):
        table = "ID,Amount\n" + "".join(f"{value['id']},{value['amount']}.0\n" for value in self.DAMAGED)
        for source in lines(VALUES), kcat(log(VALUES)):
            for sink in lines(self.DAMAGED), kcat(log(self.DAMAGED)), table:
                self.assertEqual(self.by_id(source, sink, status=1)["found"], {"different": 1})
                self.assertIn("amount differs in 1 of 40 records", self.printed)
                self.by_id(source, sink, "--ignore", "amount", status=0)

    def test_a_field_that_differs_in_every_record_is_inconclusive_until_it_is_ignored(self):
        zeroed = lines(with_fields(VALUES, amount=-1))
        self.assertEqual(self.by_id(lines(VALUES), zeroed, status=6)["found"], {"undecided": 40})
        self.assertIn("pass --ignore amount", self.printed)
        self.by_id(lines(VALUES), zeroed, "--guarantee", "upsert", status=6)
        self.by_id(lines(VALUES), zeroed, "--ignore", "amount", status=0)
        self.by_id(lines(VALUES), zeroed, "--compare", "amount", status=1)

    def test_such_a_field_hides_no_other_damage(self):
        source = lines(with_fields(VALUES, stage="raw"))
        result = self.by_id(source, lines(with_fields(self.DAMAGED, stage="done")), status=1)
        self.assertEqual(result["found"], {"different": 1, "undecided": 39})
        self.assertEqual([each["first_id"] for each in result["ranges"]], ["5"])
        self.by_id(source, lines(with_fields(VALUES[1:], stage="done")), status=1)

    def test_records_without_the_field_do_not_make_an_intended_change_a_failure(self):
        source, sink = (lines(with_fields(VALUES[:9], mail=mail) + VALUES[9:]) for mail in ("a@b.c", "masked"))
        self.by_id(source, sink, status=6)

    def test_fields_of_one_side_are_not_compared(self):
        only_ids = lines([{"id": i, "x": 1} for i in range(40)])
        self.assertEqual(self.by_id(lines(VALUES), only_ids, status=0)["compared"], [])
        self.by_id(lines(with_fields(VALUES, user={"a": 1})), lines(with_fields(VALUES, user={"a": 1, "b": 2})),
                   status=0)

    def test_a_field_that_only_late_records_have_is_compared_or_named(self):
        def ending_with(*coupons):
            return kcat(log(VALUES + [{"id": 50 + i, "coupon": coupon} for i, coupon in enumerate(coupons)]))

        self.by_id(ending_with("a", "b"), ending_with("a", "b"), status=0)
        self.by_id(ending_with("a", "b"), ending_with("a", "c"), status=1)
        self.verify("--input", "-", "--output", "out", "--id", "id", status=6, input=ending_with("a", "b").encode())
        self.assertIn("a pipe cannot be read twice: coupon", self.printed)

    def test_merged_shards_judge_a_field_over_all_records(self):
        self.write("in", lines(VALUES[4:6]))
        self.write("out", lines(self.DAMAGED[4:6]))
        for shard in range(1, 5):
            subprocess.run([PROGRAM, "verify", *FILES, "--id", "id", "--shard", f"{shard}/4",
                            "--json", f"{shard}.json"],
                           cwd=self.folder, capture_output=True, check=False)
        self.wavetank("report", "1.json", "2.json", "3.json", "4.json", "--fail-on-verdict", status=1)

    def test_redaction_hides_the_names_of_fields_that_the_user_did_not_give(self):
        self.by_id(lines(VALUES), lines(self.DAMAGED), "--redact", status=1)
        self.assertNotIn("amount", self.printed + (self.folder / "result.json").read_text())


class Verdicts(ById):
    def test_a_loss_beside_a_duplicate_is_found_with_offsets_and_times(self):
        output = log(VALUES[:10] + VALUES[14:] + VALUES[20:24])
        result = self.by_id(kcat(log(VALUES, 2)), kcat(output), status=1)
        self.assertEqual(result["found"], {"lost": 4, "duplicated": 4, "extra_copies": 4})
        self.assertIn("orders, partition 0, offsets 5–6: lost (08:00:10–08:00:12)", self.printed)
        self.assertIn("orders, partition 1, offsets 10–11: duplicated (08:00:21–08:00:23)", self.printed)

    def test_each_guarantee_allows_only_its_own_kind_of_error(self):
        outputs = {"lost": VALUES[1:], "duplicated": VALUES + VALUES[:1], "unexpected": [*VALUES, {"id": 99}]}
        allowed = {"exactly-once": "", "at-least-once": "duplicated", "at-most-once": "lost", "upsert": "duplicated"}
        for guarantee, kind in allowed.items():
            for name, output in outputs.items():
                with self.subTest(guarantee=guarantee, output=name):
                    self.by_id(lines(VALUES), lines(output), "--guarantee", guarantee, status=int(name != kind))

    def test_counts_equal_those_of_a_multiset_model(self):
        draw = random.Random(1)
        for _ in range(5):
            source, sink = ([draw.randrange(300) for _ in range(400)] for _ in range(2))
            have, got = Counter(source), Counter(sink)
            counts = self.by_id(*(lines([{"id": i} for i in side]) for side in (source, sink)), status=1)["counts"]
            unknown = len(got.keys() - have.keys())
            self.assertEqual(
                (counts["lost"], counts["unexpected"], counts["extra_copies"]),
                ((have - got).total(), unknown, (got - have).total() - unknown),
            )

    def test_compared_fields_must_arrive_unchanged_and_an_upsert_keeps_the_last(self):
        changed = [{**value, "amount": 99} if value["id"] == 5 else value for value in VALUES]
        self.by_id(lines(VALUES), lines(changed), "--compare", "key", status=0)
        self.assertEqual(
            self.by_id(lines(VALUES), lines(changed), "--compare", "amount", status=1)["found"], {"different": 1}
        )
        upsert = "--compare", "amount", "--guarantee", "upsert"
        self.by_id(lines(VALUES), lines(changed + VALUES[5:6]), *upsert, status=0)
        self.by_id(lines(VALUES), lines(VALUES + changed[5:6]), *upsert, status=1)

    def test_a_number_with_an_exponent_equals_its_plain_form(self):
        plain = lines([{"id": 1, "v": 12500000}, {"id": 2, "v": 0.00025}])
        for last, status in (("2.5E-4", 0), ("2.6E-4", 1)):
            exponents = lines([{"id": 1, "v": "1.25E7"}, {"id": 2, "v": last}])
            self.by_id(plain, exponents, "--compare", "v", status=status)

    def test_what_the_guarantee_allows_is_marked_beside_a_violation(self):
        self.by_id(lines(VALUES), lines(VALUES[1:] + VALUES[5:6]), "--guarantee", "at-least-once", status=1)
        self.assertRegex(self.printed, r"duplicated.*id 5 \(allowed\)")
        self.assertEqual(self.printed.count("(allowed)"), 1)

    def test_an_object_is_compared_whatever_its_spelling(self):
        source = lines([{"id": 1, "v": {"a": [1, 2], "b": 1.5}}])
        self.by_id(source, '{"id":1,"v":{"b":1.50,"c":null,"a":[1,2]}}', "--compare", "v", status=0)
        self.by_id(source, '{"id":1,"v":{"b":1.5,"a":[2,1]}}', "--compare", "v", status=1)

    def test_an_upsert_must_delete_what_the_input_deletes_and_nothing_else(self):
        kept = [Record(0, i, START, str(i), {"id": i}) for i in range(3)]
        deleting = [*kept, Record(0, 3, START, "2", None)]
        cases = (
            (kept, deleting, {"lost": 1, "lost_at_end": 1}),
            (deleting, kept, {"different": 1}),
            (deleting, kept[:2], {}),
        )
        for source, sink, found in cases:
            result = self.by_id(kcat(source), kcat(sink), "--guarantee", "upsert", status=int(bool(found)))
            self.assertEqual(result["found"], found)

    def test_a_job_that_never_recovered_does_not_pass_on_its_committed_offsets(self):
        source = kcat(log(VALUES))
        self.by_id(source, lines(VALUES[:1]), "--committed", "0:1", status=6)
        self.by_id(source, lines(VALUES[:30]), "--committed", "0:30", status=0)
        self.by_id(source, lines(VALUES[:30]), "--committed", "0:30", "--fault-at", "08:00:30", status=6)
        self.assertIn("may never have recovered", self.printed)

    def test_a_job_may_deduplicate_its_input(self):
        self.by_id(lines(VALUES + VALUES[:2]), lines(VALUES), status=1)
        self.assertIn("--deduplicated", self.printed)
        self.by_id(lines(VALUES + VALUES[:2]), lines(VALUES), "--deduplicated", status=0)

    def test_input_beyond_the_committed_offsets_is_no_loss(self):
        source, sink = kcat(log(VALUES, 2)), lines(VALUES[:34])
        self.assertEqual(self.by_id(source, sink, status=1)["found"], {"lost": 6, "lost_at_end": 6})
        self.write(
            "group",
            "\nGROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG\ng orders 0 16 20 4\ng orders 1 17 20 3\n",
        )
        self.assertEqual(self.by_id(source, sink, "--committed", "group", status=0)["found"], {"pending": 6})
        self.assertEqual(self.by_id(source, sink, "--committed", "0:18,1:17", status=1)["counts"]["lost"], 1)
        self.assertEqual(self.by_id(source, sink, "--until", "2024-05-03T08:00:33Z", status=0)["found"], {"outside": 6})

    def test_a_partition_without_a_committed_offset_is_not_consumed(self):
        self.write("group", "TOPIC PARTITION CURRENT-OFFSET\norders 0 14\norders 1 13\norders 2 -\n")
        consumed = lines([value for value in VALUES if value["id"] % 3 != 2])
        result = self.by_id(kcat(log(VALUES, 3)), consumed, "--committed", "group", status=0)
        self.assertEqual(result["found"], {"pending": 13})

    def test_output_of_input_that_retention_removed_is_counted_apart(self):
        source = kcat(log(VALUES)[10:])
        self.assertEqual(self.by_id(source, kcat(log(VALUES)), status=0)["found"], {"removed": 10})
        result = self.by_id(source, kcat(log([*VALUES[1:], {"id": 99}])), status=1)
        self.assertEqual(result["found"], {"removed": 9, "unexpected": 1})

    def test_a_dump_with_markers_and_duplicates_but_no_aborted_gap_looks_uncommitted(self):
        output = log(VALUES[:20] + VALUES[10:])
        marked = [r._replace(offset=r.offset + r.offset // 10) for r in output]
        self.by_id(kcat(log(VALUES)), kcat(marked), status=1)
        self.assertIn("looks uncommitted", self.printed)
        self.by_id(kcat(log(VALUES)), kcat(marked[:10] + marked[20:]), status=0)
        self.assertIn("14 offsets without a record", self.printed)
        self.by_id(kcat(log(VALUES)), kcat(output), status=1)
        self.assertNotIn("uncommitted", self.printed)

    def test_nothing_to_compare_is_never_a_pass(self):
        for source, sink, side in (
            ("", lines(VALUES), "input"),
            (lines(VALUES), "% Reached end of topic t [0] at offset 0\n", "output"),
        ):
            self.by_id(source, sink, "--guarantee", "at-most-once", status=5)
            self.assertRegex(self.printed, f"the {side} .* is empty")
        self.by_id(lines(VALUES), lines([{"id": "x"}]), status=6)
        self.assertIn("No id of the output matches", self.printed)
        self.verify("--input", "in", "--output", "./in", "--id", "id", status=2)


class Sources(ById):
    def test_every_dump_format_gives_the_same_ranges(self):
        records = log(VALUES, 2)
        binary = [r._replace(key="k\0\n\t\x7f") for r in records]
        dumps = {
            "kcat": kcat(records),
            "gzip": gzip.compress(kcat(records).encode()),
            "rpk": rpk(records),
            "compact rpk": rpk(records, None),
            "console": console(records) + "Processed a total of 40 messages\n",
            "console from PowerShell": console(records).replace("\n", "\r\n").encode("utf-16"),
            "console with headers": console(records, extra=("Delivery:NOT_PRESENT", "trace:{1},b:2")),
            "console with a separator": console(records, ","),
            "console with binary keys": console(binary),
            "kcat with binary keys": kcat(binary).encode().replace(b"\x7f", b"\x8f\xff"),
            "schema registry": kcat(records).replace('"payload": "', '"payload": "\\u0000\\u0000\\u0000\\u0000{'),
        }
        for name, dump in dumps.items():
            with self.subTest(name):
                (found,) = self.by_id(dump, lines(VALUES[:7] + VALUES[8:]), status=1)["ranges"]
                self.assertEqual((found["partition"], found["first"], found["from_ns"]), (1, 3, (START + 7000) * 10**6))

    def test_payload_names_a_field_of_csv_and_of_dumps_without_offsets(self):
        table = "Export\n\nID;amount\n" + "".join(f"{i};1,5\n" for i in range(40))
        for sink in table, "".join(f"k\t{line}\n" for line in lines(VALUES).splitlines()):
            self.assertEqual(self.by_id(lines(VALUES), sink, "--ignore", "amount", status=0)["counts"]["matched"], 40)

    def test_keys_and_delimited_values_can_be_ids(self):
        self.write("in", kcat([Record(0, i, START, f"k{i}", f"x,{i}") for i in range(5)]))
        self.write("out", "name,number\n" + "".join(f"k{i},{i}\n" for i in range(5)))
        self.verify(*FILES, "--id", "key,payload.2", "--output-id", "name,number", status=0)

    def test_overlapping_dumps_count_once_and_a_pipe_is_read(self):
        self.write("more", kcat(log(VALUES)[15:]))
        self.write("out", kcat(log(VALUES)[:25]))
        result = self.verify(
            "--input", "-", "--output", "out", "--output", "more", "--id", "id", status=0, input=lines(VALUES).encode()
        )
        self.assertEqual(result["source"]["reread"], 10)
        self.by_id(lines(VALUES), kcat(log(VALUES) + log(VALUES)[:1]), status=6)
        self.write("more", kcat(log(VALUES[15:])))
        self.by_id(lines(VALUES), kcat(log(VALUES)), "--output", "more", status=2)
        self.assertIn("recreated topic", self.printed)

    def test_mistakes_name_their_cause(self):
        whole = kcat(log(VALUES))
        for dump in whole, console(log(VALUES)), rpk(log(VALUES)), lines(VALUES):
            self.by_id(whole, dump[:-9], status=2)
            self.assertRegex(self.printed, r"out:\d+: .*truncated")
        self.by_id(whole, whole.replace('\\"id\\"', '\\"idd\\"'), status=2)
        self.assertIn("out: there is no field 'payload.id' did you mean 'payload.idd'?", self.printed)
        self.by_id(lines([{"id": 1, "t": START // 1000}]), whole, "--time", "t", "--time-format", "ms", status=2)
        self.assertIn("wrong time unit", self.printed)
        self.by_id(whole, whole, "--fault-at", "1714730400", status=2)
        self.assertIn("check the unit and the time zone", self.printed)


class Timing(ById):
    # A record every 100 ms, written 50 ms later. The job stops at 20 s, resumes at 30 s, and has caught up at 33.325 s.
    SOURCE = log([{"id": i, "ts": START + 100 * i} for i in range(600)])
    SINK = tuple(
        r._replace(time=max(r.time + 50, START + 30_000 + 25 * (r.offset - 200) if r.offset >= 200 else 0))
        for r in SOURCE
    )

    def test_gap_latency_and_recovery_are_measured_against_limits(self):
        copy = lines([{"id": r.value["id"], "seen": r.time} for r in self.SINK])
        timed = kcat(self.SOURCE), copy, "--written-at", "seen", "--fault-at", "08:00:20"
        self.by_id(
            *timed,
            "--expect",
            "output_gap=11s",
            "--expect",
            "recovery_time=14s",
            "--expect",
            "latency.p50=50ms",
            status=0,
        )
        run = self.results()["runs"][0]
        self.assertEqual(run["consumer"]["longest_gap"]["length_ns"], 10_050 * 10**6)
        self.assertEqual(run["consumer"]["latency"]["max_ns"], 10 * 10**9)
        self.assertAlmostEqual(run["episodes"][0]["total_ns"] / 1e9, 13.125)  # the last that is over 550 ms late
        for limit in "output_gap=10s", "recovery_time=13s", "latency.p99=5s":
            self.by_id(*timed, "--expect", limit, status=1)

    def test_a_topic_with_transactions_can_break_a_limit_but_not_meet_it(self):
        """Producers commit twice a second, and their records may wait behind the open transaction of a dead one."""
        sink = [r._replace(offset=r.offset + (r.time - START) // 500) for r in self.SINK]
        timed = kcat(self.SOURCE), kcat(sink, kind="logappend"), "--fault-at", "08:00:20"
        self.by_id(*timed, status=0)
        for limit, status in ("output_gap=10s", 1), ("output_gap=2min", 6), ("latency.p50=10min", 6):
            self.by_id(*timed, "--expect", limit, status=status)
        self.assertIn("verify the copy", " ".join(self.printed.split()))

    def test_a_dump_may_hide_a_transaction_that_ends_after_its_last_record(self):
        without_offsets = "".join(f"LogAppendTime:{r.time}\t{lines([r.value])}" for r in self.SINK)
        for dump in kcat(self.SINK, kind="logappend"), without_offsets:
            self.by_id(kcat(self.SOURCE), dump, "--expect", "output_gap=10s", status=1)
            self.by_id(kcat(self.SOURCE), dump, "--expect", "output_gap=11s", status=6)
            self.assertIn("Verify the topic itself", self.printed)

    def test_kinesis_has_no_transactions_so_its_records_can_meet_a_limit(self):
        response = json.loads(kinesis([r.value for r in self.SINK]))
        for record, r in zip(response["Records"], self.SINK, strict=True):
            record["ApproximateArrivalTimestamp"] = r.time / 1000
        for limit, status in ("output_gap=10s", 1), ("output_gap=11s", 0):
            self.by_id(kcat(self.SOURCE), json.dumps(response), "--expect", limit, status=status)

    def test_the_files_and_rows_of_a_sink_are_committed_at_an_unknown_time(self):
        rows = [{"id": r.value["id"], "at": r.time} for r in self.SINK]
        self.by_id(kcat(self.SOURCE), lines(rows), "--written-at", "at", "--expect", "output_gap=11s", status=0)
        self.write("sink/part-0-0", lines(rows))
        self.write("part-0", lines(rows[:300]))
        self.write("part-1", lines(rows[300:]))
        with closing(sqlite3.connect(self.folder / "shop.db")) as database, database:
            database.execute("create table orders (id, at)")
            database.executemany("insert into orders values (:id, :at)", rows)
        for output in ["sink"], ["part-0", "--output", "part-1"], ["shop.db", "--query", "orders"]:
            timed = "--input", "in", "--output", *output, "--id", "payload.id", "--written-at", "at"
            self.verify(*timed, status=0)
            self.verify(*timed, "--expect", "output_gap=10s", status=1)
            self.verify(*timed, "--expect", "output_gap=11s", status=6)
            self.assertIn("only after their commit", " ".join(self.printed.split()))

    def test_an_outage_counts_even_if_the_job_was_far_behind_before_it(self):
        sink = [r._replace(time=r.time + (30_000 if r.offset < 200 else 40_000)) for r in self.SOURCE]
        self.by_id(kcat(self.SOURCE), kcat(sink, kind="logappend"), "--fault-at", "08:00:50", status=0)
        run = self.results()["runs"][0]
        # The output stays 10 s later than before until it ends.
        self.assertEqual(run["episodes"][0]["total_ns"], 49_900 * 10**6)

    def test_a_copied_timestamp_is_not_a_time_of_writing(self):
        self.by_id(kcat(self.SOURCE), kcat(self.SOURCE), "--expect", "output_gap=1s", status=6)
        self.assertIn("--written-at", self.printed)

    def test_a_named_field_that_holds_event_time_is_not_a_time_of_writing(self):
        named = ("--written-at", "kafka.timestamp", "--expect", "latency.max=1s")
        self.by_id(kcat(self.SOURCE), kcat(self.SOURCE), *named, status=6)
        self.assertIn("event time", " ".join(self.printed.split()))

    def test_a_clock_that_is_behind_meets_no_limit_on_the_latency(self):
        copy = lines([{"id": r.value["id"], "seen": r.time - 5000} for r in self.SINK])
        self.by_id(kcat(self.SOURCE), copy, "--written-at", "seen", "--expect", "latency.max=6s", status=6)
        self.assertIn("only 67 of 600 results have a latency", self.printed)

    def test_outliers_of_the_latency_are_no_earlier_outage(self):
        draw = random.Random(1)
        source = [{"id": i, "ts": START + 50 * i} for i in range(6000)]
        copy = [{"id": r["id"], "seen": r["ts"] + round(draw.lognormvariate(4.5, 1))} for r in source]
        timed = "--time", "ts", "--written-at", "seen", "--expect", "recovery_time=12s", "--fault-at"
        for fault in "08:01:00", "08:02:00", "08:03:00", "08:04:00":
            self.by_id(lines(source), lines(copy), *timed, fault, status=0)

    def test_a_pause_of_the_input_is_no_gap(self):
        source = self.SOURCE[:100] + self.SOURCE[400:]
        sink = lines([{"id": r.value["id"], "at": r.time + 50} for r in source])
        self.by_id(kcat(source), sink, "--written-at", "at", "--expect", "output_gap=200ms", status=0)


class History(ById):
    """The topics hold more than the test, whose input is a record every 100 ms from 08:00:00 on."""

    TEST = range(0, 200_000, 100)
    DAY_BEFORE = range(-86_400_000, 0, 10_000)
    FROM = "--from", "2024-05-03T08:00:00Z"

    def limit(self, times, outages, *options, status, repeated=()):
        """Each outage is a start and a length in milliseconds. The job then catches up at three times the rate."""

        def seen(time):
            return max([time + 30, *(at + length + (time - at) // 3 for at, length in outages if time >= at)])

        source = [{"id": time, "ts": START + time} for time in times]
        sink = [{"id": time, "seen": START + seen(time)} for time in times] + list(repeated)
        timed = "--time", "ts", "--written-at", "seen", "--fault-at", "2024-05-03T08:00:50Z", "--expect"
        self.by_id(lines(source), lines(sink), *timed, *options, status=status)

    def test_a_coarse_timeline_blames_no_job_and_from_refines_it(self):
        case = [*self.DAY_BEFORE, *self.TEST], [(50_000, 3000)]
        for name in "recovery_time", "output_gap":
            self.limit(*case, f"{name}=6s", status=6)
            self.assertIn("resolution of 32.8 s", self.printed)
            self.limit(*case, f"{name}=6s", *self.FROM, status=0)
            self.limit(*case, f"{name}=2s", *self.FROM, status=1)
        self.limit(*case, "recovery_time=1min", status=0)
        self.assertIn("too long", self.printed)

    def test_a_coarse_timeline_still_shows_an_outage_far_beyond_the_limit(self):
        for name in "recovery_time", "output_gap":
            self.limit([*self.DAY_BEFORE, *self.TEST], [(50_000, 90_000)], f"{name}=10s", status=1)

    def test_a_pause_of_the_input_within_the_resolution_is_not_blamed_on_the_job(self):
        times = [time for time in [*self.DAY_BEFORE, *self.TEST] if not 60_000 < time < 100_000]
        self.limit(times, [], "output_gap=10s", status=6)
        self.limit(times, [], "output_gap=10s", *self.FROM, status=0)

    def test_duplicates_do_not_shorten_a_gap_in_a_coarse_timeline(self):
        repeated = [{"id": time, "seen": START + time + 65_000} for time in range(35_000, 50_000, 100)]
        case = [*self.DAY_BEFORE, *self.TEST], [(50_000, 65_000)], "output_gap=60s", "--guarantee", "at-least-once"
        self.limit(*case, repeated=repeated, status=6)
        self.limit(*case, *self.FROM, repeated=repeated, status=1)

    def test_the_outage_of_an_earlier_test_hides_no_recovery(self):
        case = range(-900_000, 200_000, 100), [(-250_000, 60_000), (50_000, 50_000)], "recovery_time=10s"
        self.limit(*case, status=6)
        self.assertIn("With them, it is 1 min 15 s", self.printed)
        self.limit(*case, *self.FROM, status=1)


class Reports(ById):
    def test_merged_shards_equal_the_whole(self):
        whole = self.by_id(kcat(log(VALUES, 2)), kcat(log(VALUES[:6] + VALUES[20:] + VALUES[24:36])), status=1)
        for shard in "123":
            subprocess.run(
                [PROGRAM, "verify", *FILES, "--id", "payload.id", "--shard", f"{shard}/3", "--json", shard],
                cwd=self.folder,
                capture_output=True,
                check=False,
            )
        self.wavetank("report", "1", "2", "3", "--json", "merged", "--fail-on-verdict", status=1)
        (merged,) = self.results("merged")["verification"]["outputs"]
        for member in "counts", "ranges", "timeline":
            self.assertEqual(merged[member], whole[member])
        self.assertIn("--shard 2/3 are missing", self.wavetank("report", "1", "3", status=2))
        self.assertIn("given twice", self.wavetank("report", "1", "2", "3", "3", status=2))

    def test_terminal_and_page_have_the_same_figures(self):
        values = [{"id": i, "ts": START + 500 * i} for i in range(200)]
        written = [{**value, "at": value["ts"] + 70 + value["id"]} for value in values[:60] + values[70:] + values[:3]]
        options = "--time", "ts", "--written-at", "at", "--html", "r.html", "-v"
        self.by_id(lines(values), lines(written), *options, status=1)
        figure = r"\d[\d.]* (?:ms|s)\b|\d+:\d+:[\d.]*\d|lines \d+–\d+|\d+ (?:lost|duplicated)(?=,)"
        figures = re.findall(figure, self.printed)
        self.assertLessEqual({"10 lost", "3 duplicated", "lines 61–70", "269 ms"}, set(figures))
        page = (self.folder / "r.html").read_text()
        self.assertEqual([one for one in figures if one not in page], [])

    def test_every_report_has_the_verdict_and_redact_leaves_ids_out(self):
        values = [{"id": f"<b>secret-{i}", "ts": START + i} for i in range(9)]
        reports = "--html", "r.html", "--junit", "r.xml", "--prometheus", "r.prom", "--time", "ts", "--format", "github"
        for redact in [], ["--redact"]:
            self.by_id(lines(values), lines(values[1:]), *reports, *redact, status=1)
            texts = {name: (self.folder / name).read_text() for name in ("r.html", "r.xml", "result.json")}
            self.assertEqual({"secret-0" in text for text in [*texts.values(), self.printed]}, {not redact})
            self.assertNotIn("<b>secret", texts["r.html"])
            self.assertIn("Lost over time", texts["r.html"])
            self.assertIn('failures="1"', texts["r.xml"])
        self.assertRegex((self.folder / "r.prom").read_text(), r"wavetank_lost_records\{.*\} 1\n")
        self.by_id(lines([{"id": 1, "ts": "secret"}]), lines(values), "--time", "ts", "--redact", status=2)
        self.assertNotIn("secret", self.printed)


class Resources(VerifyCase):
    def test_spilling_changes_no_result_and_a_full_disk_is_named(self):
        ids = [str(i) for i in range(400_000)] + ["7"] * 100_000  # the repeated id needs a second pass
        self.write("in", "\n".join(["id", *ids, ""]))
        self.write("out", "\n".join(["id", *ids[:1000], *ids[1500:], *ids[9000:9100], ""]))
        options = *FILES, "--id", "id", "--memory", "32MB", "--temp-dir", "."
        result = self.verify(*options, status=1)
        self.assertGreater(self.results()["verification"]["spilled_bytes"], 0)
        self.assertEqual(
            [(r["kind"], r["first_id"], r["last_id"]) for r in result["ranges"]],
            [("lost", "1000", "1499"), ("duplicated", "9000", "9099")],
        )
        self.verify(*options, status=3, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (10**5, 10**5)))
        self.assertIn("the disk is full", self.printed)

    def test_ctrl_c_ends_the_wait_for_a_pipe_and_leaves_no_files(self):
        for name in "in", "out":
            os.mkfifo(self.folder / name)
        with (
            subprocess.Popen(
                [PROGRAM, "verify", *FILES, "--id", "id", "--temp-dir", ".", "--json", "result.json"],
                cwd=self.folder,
                stderr=subprocess.DEVNULL,
            ) as process,
            open(self.folder / "in", "wb"),
        ):
            process.send_signal(signal.SIGINT)
            self.assertEqual(process.wait(), 130)
        self.assertEqual(sorted(os.listdir(self.folder)), ["in", "out"])


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
