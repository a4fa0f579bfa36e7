#!/usr/bin/env python3
"""`wavetank verify` with folders, tables and JSON in other shapes. Arguments: PROGRAM CATALOGUE."""

import base64
import json
import shutil
import socket
import sqlite3
import subprocess
import sys
import unittest
from contextlib import closing

from verifying import START, VerifyCase, kinesis, lines, spark_batch

VALUES = [{"id": i} for i in range(1, 4)]
LOST_AND_DUPLICATED = {"lost": 1, "duplicated": 1, "extra_copies": 1}


class Sources(VerifyCase):
    def setUp(self):
        super().setUp()
        self.write("in", lines(VALUES))

    def by_id(self, output, *options, status):
        return self.verify("--input", "in", "--output", output, "--id", "id", *options, status=status).get("found")


class Folders(Sources):
    def test_only_the_files_in_the_log_of_spark_count(self):
        for i, name in enumerate("abc"):
            self.write(f"out/part-{name}.json", lines(VALUES[i : i + 1]))
        self.write("out/_spark_metadata/0", spark_batch("part-a.json", "part-c.json"))
        for output in (
            ["out"],
            ["out/"],
            ["out/*.json"],
            ["out/part-a.json", "--output", "out/part-b.json", "--output", "out/part-c.json"],
        ):
            self.assertEqual(self.by_id(*output, status=1), {"lost": 1})
            self.assertIn("part-b.json was not read", self.printed)
        self.by_id("out/part-a.json", "out/part-b.json", "out/part-c.json", status=2)
        self.assertIn("repeat --input or --output for each file", self.printed)

    def test_a_compacted_batch_replaces_those_before_it_and_a_damaged_log_is_refused(self):
        for name, values in ("a", VALUES[:2]), ("b", VALUES[2:]), ("old", VALUES):
            self.write(f"out/at=08%3A00/part-{name}", lines(values))
        self.write("out/_spark_metadata/3", spark_batch("at=08%3A00/part-old"))
        self.write("out/_spark_metadata/9.compact", spark_batch("at=08%3A00/part-a"))
        self.write("out/_spark_metadata/10", spark_batch("at=08%3A00/part-b"))
        self.write("out/_spark_metadata/.11.tmp", spark_batch("at=08%3A00/part-old"))
        self.by_id("out", status=0)
        self.by_id("out/at=08%3A00", status=0)
        for name, text, message in (
            ("12", spark_batch(), "batch 11 is missing"),
            ("11", spark_batch("gone"), "lists gone, which is not there"),
            ("11", spark_batch("gone")[:-5], "line 2 is truncated"),
        ):
            self.write(f"out/_spark_metadata/{name}", text)
            self.by_id("out", status=2)
            self.assertIn(message, self.printed)

    def test_files_that_flink_has_in_progress_do_not_count(self):
        self.write("out/2024-05-03--08/.part-u-1.inprogress.4f", lines(VALUES[1:]))
        self.by_id("out", status=5)
        self.assertIn("in progress", self.printed)
        self.write("out/2024-05-03--08/part-u-0", lines(VALUES[:2]))
        self.write("out/_SUCCESS", "")
        self.write("out/_temporary/0/part-0", lines(VALUES))
        for output in "out", "out/*/*", "out/**/part-*":
            self.assertEqual(self.by_id(output, status=1), {"lost": 1, "lost_at_end": 1})
            self.assertIn("in progress", self.printed)

    def test_partition_folders_are_columns(self):
        self.write("in", "id,day,n\n1,a:b,5\n2,,\n3,c,7\n")
        self.write("out/day=a%3Ab/part-0.csv", "id,n\n1,5\n")
        self.write("out/day=__HIVE_DEFAULT_PARTITION__/part-0.json", '{"id":2}\n')
        self.write("out/day=c/empty.csv", "")
        self.write("out/day=c/part-0.csv", "id,n\n3,7\n")
        for status in 0, 1:
            self.by_id("out", "--compare", "day,n", status=status)
            self.verify("--expected", "out", "--output", "in", "--key", "id", status=status)
            self.write("in", "id,day,n\n1,a:b,5\n2,,\n3,d,7\n")

    def test_a_padded_number_in_a_partition_folder_is_that_number(self):
        self.write("out/hour=08/part-0.json", '{"id":1}\n')
        self.write("out/hour=00/part-0.json", '{"id":2}\n')
        for hour, status in ("08", 0), ("9", 1), ("8", 0):
            self.write("in", f"id,hour\n1,{hour}\n2,0\n")
            for key in "id", "id,hour":
                self.verify("--expected", "in", "--output", "out", "--key", key, status=status)
                self.verify("--expected", "out", "--output", "in", "--key", key, status=status)
            self.by_id("out", "--compare", "hour", "--type", "hour=number", status=status)
        self.verify("--expected", "in", "--output", "out", "--key", "id", "--type", "hour=text", status=1)
        self.by_id("out", "--compare", "hour", status=6)
        self.assertIn("--type hour=number", self.printed)

    def test_what_would_be_misread_is_refused(self):
        self.write("out/part-0", lines(VALUES))
        self.by_id(".", status=2)
        self.assertIn("given twice", self.printed)
        self.by_id("out/*.csv", status=2)
        self.assertIn("no file matches", self.printed)
        self.wavetank("verify", "--input", "in", "--output", "out", "--id", "id", "--json", "out/part-0", status=2)
        self.assertEqual((self.folder / "out/part-0").read_text(), lines(VALUES))
        self.write("out/_delta_log/0.json", "{}")
        self.by_id("out", status=2)
        self.assertIn("Delta Lake", self.printed)

    @unittest.skipUnless(shutil.which("duckdb"), "no duckdb to read Parquet with")
    def test_the_name_and_the_folder_of_a_parquet_file_add_nothing(self):
        script = "COPY (SELECT 1 id, 2 x) TO 'part[1].parquet'; COPY (SELECT 9 id, 9 x) TO 'part1.parquet'"
        subprocess.run(["duckdb", "-c", script], cwd=self.folder, check=True)
        self.write("x=5/part.parquet", (self.folder / "part[1].parquet").read_bytes())
        self.write("in", "id,x\n1,2\n")
        self.write("all.sql", "SELECT id, x FROM input")
        for name in "part[1].parquet", "x=5/part.parquet":
            self.by_id(name, "--compare", "x", status=0)
            self.verify("--input", name, "--sql", "all.sql", "--output", "in", status=0)

    @unittest.skipUnless(shutil.which("duckdb"), "no duckdb to read Parquet with")
    def test_a_parquet_file_can_break_a_time_limit_but_not_meet_it(self):
        script = f"COPY (SELECT range id, {START} + 100 * range + 50 written FROM range(40)) TO 'out.parquet'"
        subprocess.run(["duckdb", "-c", script], cwd=self.folder, check=True)
        self.write("in", lines([{"id": i, "ts": START + 100 * i} for i in range(40)]))
        for limit, status in ("latency.max=49ms", 1), ("latency.max=50ms", 6):
            self.by_id("out.parquet", "--time", "ts", "--written-at", "written", "--expect", limit, status=status)
        self.assertIn("only after their commit", self.printed)


class Json(Sources):
    WRONG = (VALUES[0], VALUES[0], VALUES[2])

    def test_each_shape_gives_the_same_verdict(self):
        encoded = [base64.b64encode(json.dumps(value).encode()).decode() for value in self.WRONG]
        event = {"Records": [{"kinesis": {"sequenceNumber": str(i), "data": data}} for i, data in enumerate(encoded)]}
        shapes = {
            "array": json.dumps(self.WRONG),
            "indented array": json.dumps(self.WRONG, indent=2).replace("\n", "\r\n").encode("utf-16"),
            "indented objects": "\n".join(json.dumps(value, indent=1) for value in self.WRONG),
            "objects without line ends": "".join(json.dumps(value) for value in self.WRONG),
            "unions": lines([{"id": {"long": value["id"]}} for value in self.WRONG]),
            "get-records": kinesis([]) + kinesis(list(self.WRONG[:1])) + kinesis(list(self.WRONG[1:])),
            "event of Lambda": json.dumps(event),
        }
        for name, text in shapes.items():
            with self.subTest(name):
                self.write("out", text)
                self.assertEqual(self.by_id("out", status=1), LOST_AND_DUPLICATED)

    def test_a_path_leads_through_a_union_or_names_its_branch(self):
        self.write("out", lines([{"after": {"db.Value": {"id": {"long": value["id"]}}}} for value in VALUES]))
        for path in "after.id", "after.id.long", "after.db.Value.id":
            self.by_id("out", "--output-id", path, status=0)

    def test_a_damaged_list_and_other_formats_are_refused(self):
        cases = {
            json.dumps(VALUES)[:-1]: "truncated",
            json.dumps(VALUES).replace("}, {", "} {"): "a comma",
            kinesis(VALUES).replace('"Data": "', '"Data": "*'): "not base64",
            '----- got message -----\nkey:[null], properties:[], content:{"id":1}\n': "the format is not recognised",
            '<?xml version="1.0"?>\n<id>1</id>\n': "the format is not recognised",
        }
        for text, message in cases.items():
            self.write("out", text)
            self.by_id("out", status=2)
            self.assertIn(message, self.printed)


class Tables(Sources):
    def setUp(self):
        super().setUp()
        with closing(sqlite3.connect(self.folder / "shop.db")) as database:
            database.executescript(
                "CREATE TABLE sent (id); INSERT INTO sent VALUES (1), (2), (3);"
                "CREATE TABLE got (id); INSERT INTO got VALUES (1), (1), (3);"
            )

    def test_a_query_or_a_table_is_read_by_url_or_by_file(self):
        for address in "shop.db", "sqlite:shop.db", "sqlite:///shop.db", f"sqlite://{self.folder}/shop.db":
            self.assertEqual(self.by_id(address, "--query", "got", status=1), LOST_AND_DUPLICATED)
        self.by_id("shop.db", "--query", "SELECT id FROM got WHERE id=3 UNION SELECT id FROM sent;", status=0)
        sides = "--input", "shop.db", "--output", "shop.db", "--id", "id", "--query", "sent"
        self.verify(*sides, "--query", "output=got", status=1)
        self.assertIn("shop.db, row 2: lost", self.printed)
        self.verify(*sides, status=2)

    def test_nothing_is_written(self):
        before = (self.folder / "shop.db").read_bytes()
        for query in "DELETE FROM got RETURNING id", "SELECT 1 AS id; DROP TABLE got", "VACUUM INTO 'copy'":
            self.by_id("shop.db", "--query", query, status=2)
        self.by_id("sqlite:absent.db", "--query", "got", status=2)
        self.by_id("shop.db", status=2)
        self.assertIn("one of the tables: got, sent", self.printed)
        self.assertEqual((self.folder / "shop.db").read_bytes(), before)
        self.assertEqual(sorted(path.name for path in self.folder.iterdir()), ["in", "shop.db"])

    def test_no_message_has_the_password_of_a_url(self):
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        host = f"127.0.0.1:{closed.getsockname()[1]}"
        for url in (
            f"postgresql://ada:hunter2@{host}/shop",
            f"jdbc:postgresql://{host}/shop?user=ada&password=hunter2",
            f"postgresql://ada:hunter2%@{host}/shop",
            f"postgresql://ada:a@hunter2@{host}/shop",
            f"postgresql://ada:hunter2/a@{host}/shop",
            "postgresql://ada:hunter2/shop",
            f"mysql://ada:hunter2@{host}/shop",
            "host=127.0.0.1 password=hunter2",
        ):
            for arguments in ("--output", url), ("--output", "shop.db", url):
                self.verify(
                    "--input", "in", *arguments, "--id", "id", "--query", "t", "--kafka-timeout", "1ms", status=2
                )
                self.assertNotIn("hunter2", self.printed)


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
