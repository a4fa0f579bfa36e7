"""Writes each batch of orders to a new file, and then commits it. Without --fsync, a power failure loses orders."""

import os
import sys
import uuid
from pathlib import Path

from confluent_kafka import Consumer, KafkaError, Message  # type: ignore[import-not-found]


def is_record(message: Message) -> bool:
    """librdkafka never fetches again after this error, so the process must be restarted."""
    if message.error() and message.error().code() == KafkaError.NOT_COORDINATOR:
        raise SystemExit(message.error())
    return not message.error()


def sync(path: Path) -> None:
    if "--fsync" in sys.argv:
        descriptor = os.open(path, os.O_RDONLY)
        os.fsync(descriptor)
        os.close(descriptor)


def main() -> None:
    folder = Path(os.environ["WAVETANK_SHARED"])
    consumer = Consumer({
        "bootstrap.servers": "localhost:9092",
        "group.id": "file-sink",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
    })
    consumer.subscribe(["orders"])
    while True:
        lines = [message.value() + b"\n" for message in consumer.consume(100, 0.5) if is_record(message)]
        if not lines:
            continue
        part = folder / f"{uuid.uuid4().hex[:12]}.part"
        part.write_bytes(b"".join(lines))
        sync(part)
        part.rename(part.with_suffix(".jsonl"))
        sync(folder)
        consumer.commit(asynchronous=False)


if __name__ == "__main__":
    main()
