"""Sums each shop's sales in windows of one minute of event time, and emits each update. Both topics are Avro.

A partition's open windows are committed as the metadata of its offset, so its next owner continues them. With
--no-restore, that owner starts from zero.
"""

import json
import sys
from typing import Any

from confluent_kafka import Consumer, KafkaError, Message, Producer, TopicPartition  # type: ignore[import-not-found]
from confluent_kafka.schema_registry import SchemaRegistryClient  # type: ignore[import-not-found]
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer  # type: ignore[import-not-found]
from confluent_kafka.serialization import MessageField, SerializationContext  # type: ignore[import-not-found]

REVENUE = {"type": "record", "name": "Revenue", "namespace": "shop", "fields": [
    {"name": "window_start", "type": {"type": "long", "logicalType": "timestamp-millis"}},
    {"name": "total", "type": "long"},
    {"name": "last_sale", "type": "string"},
]}


def is_record(message: Message) -> bool:
    """librdkafka never fetches again after this error, so the process must be restarted."""
    if message.error() and message.error().code() == KafkaError.NOT_COORDINATOR:
        raise SystemExit(message.error())
    return not message.error()


def exit_on_error(error: Any, _message: Any = None) -> None:
    if error:
        sys.exit(str(error))


def main() -> None:
    registry = SchemaRegistryClient({"url": "http://registry:8081"})
    decode, encode = AvroDeserializer(registry), AvroSerializer(registry, json.dumps(REVENUE))
    producer = Producer({"bootstrap.servers": "localhost:9092", "enable.idempotence": True})
    consumer = Consumer({
        "bootstrap.servers": "localhost:9092",
        "group.id": "revenue",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
    })
    windows: dict[int, dict[str, tuple[int, int]]] = {}  # the start and the total, by partition and shop

    def restore(_consumer: Any, partitions: list[Any]) -> None:
        committed = consumer.committed(partitions) if partitions else []
        for each in committed:
            exit_on_error(each.error)
            windows[each.partition] = {} if "--no-restore" in sys.argv else json.loads(each.metadata or "{}")
        consumer.assign(committed)

    consumer.subscribe(["sales"], on_assign=restore)
    while True:
        message = consumer.poll(1)
        if message is None or not is_record(message):
            continue
        sale = decode(message.value(), SerializationContext("sales", MessageField.VALUE))
        shops = windows[message.partition()]
        start = int(sale["time"].timestamp()) // 60 * 60_000
        open_start, total = shops.get(sale["shop"], (start, 0))
        if start >= open_start:  # a sale for a closed window is dropped
            total = sale["cents"] + (total if start == open_start else 0)
            shops[sale["shop"]] = (start, total)
            value = encode({"window_start": start, "total": total, "last_sale": sale["id"]},
                           SerializationContext("revenue", MessageField.VALUE))
            producer.produce("revenue", value, sale["shop"], on_delivery=exit_on_error)
            producer.flush()
        position = TopicPartition("sales", message.partition(), message.offset() + 1, json.dumps(shops))
        consumer.commit(offsets=[position], asynchronous=False)


if __name__ == "__main__":
    main()
