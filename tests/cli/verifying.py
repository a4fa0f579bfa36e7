"""What the tests of `wavetank verify` share: a folder, the program, and Kafka's dump formats."""

import base64
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

PROGRAM = os.path.abspath(sys.argv[1])
START = 1_714_723_200_000  # 2024-05-03T08:00:00Z


class Record(NamedTuple):
    partition: int
    offset: int
    time: int
    key: str | None
    value: Any


def log(values: list[Any], partitions: int = 1, first_offset: int = 0) -> list[Record]:
    """The values as records that take turns over the partitions, at their `ts` or one second apart."""
    return [
        Record(
            i % partitions, first_offset + i // partitions, value.get("ts", START + 1000 * i), value.get("key"), value
        )
        for i, value in enumerate(values)
    ]


def text_of(value: Any) -> str | None:
    return value if value is None or isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def kcat(records: list[Record], topic: str = "orders", kind: str = "create") -> str:
    return "".join(
        json.dumps(
            {
                "topic": topic,
                "partition": r.partition,
                "offset": r.offset,
                "tstype": kind,
                "ts": r.time,
                "broker": 1,
                "key": r.key,
                "payload": text_of(r.value),
            },
            ensure_ascii=False,
        )
        + "\n"
        for r in records
    )


def rpk(records: list[Record], indent: int | None = 2) -> str:
    def envelope(r: Record) -> dict[str, Any]:
        members = {
            "topic": "orders",
            "key": r.key,
            "value": text_of(r.value),
            "headers": [{"key": "h", "value": "}"}],
            "timestamp": r.time,
            "partition": r.partition,
            "offset": r.offset,
        }
        return {name: value for name, value in members.items() if value is not None}

    return "".join(json.dumps(envelope(r), indent=indent) + "\n" for r in records)


def console(records: list[Record], separator: str = "\t", extra: tuple[str, ...] = ()) -> str:
    return "".join(
        separator.join(
            [
                f"CreateTime:{r.time}",
                f"Partition:{r.partition}",
                f"Offset:{r.offset}",
                *extra,
                r.key or "null",
                text_of(r.value) or "null",
            ]
        )
        + "\n"
        for r in records
    )


def lines(values: list[Any]) -> str:
    return "".join(json.dumps(value) + "\n" for value in values)


def kinesis(values: list[Any]) -> str:
    """The output of `aws kinesis get-records`."""
    records = [
        {
            "SequenceNumber": str(10**55 + i),
            "Data": base64.b64encode(json.dumps(value).encode()).decode(),
            "PartitionKey": "k",
        }
        for i, value in enumerate(values)
    ]
    return json.dumps({"Records": records, "NextShardIterator": "AAAA", "MillisBehindLatest": 0}, indent=4)


def spark_batch(*names: str, action: str = "add") -> str:
    """A file of `_spark_metadata`."""
    return "\n".join(
        ["v1", *(json.dumps({"path": "s3a://bucket/out/" + quote(n, "/="), "action": action}) for n in names)]
    )


def avro_long(number: int) -> bytes:
    rest, encoded = (number << 1) ^ (number >> 63), b""
    while rest >= 0x80:
        encoded += bytes([rest & 0x7F | 0x80])
        rest >>= 7
    return encoded + bytes([rest])


def avro_bytes(data: bytes) -> bytes:
    return avro_long(len(data)) + data


def framed(schema_id: int, datum: bytes) -> bytes:
    return b"\0" + schema_id.to_bytes(4, "big") + datum


def binary_kcat(records: list[Record]) -> bytes:
    """kcat -J escapes only what JSON requires, and copies all other bytes of a value."""
    return kcat([r._replace(value=r.value.decode("latin-1")) for r in records]).encode("latin-1")


class VerifyCase(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.printed = ""

    def write(self, name: str, content: str | bytes) -> None:
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_bytes(content.encode() if isinstance(content, str) else content)

    def wavetank(self, *arguments: str, status: int, **options: Any) -> str:
        done = subprocess.run([PROGRAM, *arguments], cwd=self.folder, capture_output=True, check=False, **options)
        raw = (done.stdout + done.stderr).decode()
        self.assertEqual(done.returncode, status, raw)
        self.printed = " ".join(raw.split())
        return self.printed

    def verify(self, *arguments: str, status: int, **options: Any) -> dict[str, Any]:
        """The result for the first output, with its nonzero counts as `found`."""
        self.wavetank("verify", *arguments, "--json", "result.json", status=status, **options)
        outputs = [] if status in (2, 3) else self.results()["verification"]["outputs"]
        if not outputs:
            return {}
        return {
            **outputs[0],
            "found": {
                name: count
                for name, count in outputs[0]["counts"].items()
                if count and name not in ("expected", "matched")
            },
        }

    def results(self, name: str = "result.json") -> Any:
        return json.loads((self.folder / name).read_text())
