"""Copies orders to shipments, and flushes the producer before each commit.

That survives crashes and short outages. But flush() also returns when a record has expired, which by default
takes five minutes, and the commit then skips that record. With --check-delivery, the process exits instead.
"""

import sys

from confluent_kafka import Consumer, KafkaError, Message, Producer  # type: ignore[import-not-found]


def is_record(message: Message) -> bool:
    """librdkafka never fetches again after this error, so the process must be restarted."""
    if message.error() and message.error().code() == KafkaError.NOT_COORDINATOR:
        raise SystemExit(message.error())
    return not message.error()


consumer = Consumer({
    "bootstrap.servers": "localhost:9092",
    "group.id": "forwarder",
    "enable.auto.commit": False,
    "auto.offset.reset": "earliest",
    "max.poll.interval.ms": 1_800_000,  # so that a long flush does not cost the partitions
})
producer = Producer({"bootstrap.servers": "localhost:9092", "enable.idempotence": True})
errors: list[object] = []

consumer.subscribe(["orders"])
while True:
    if orders := [order for order in consumer.consume(100, 1) if is_record(order)]:
        for order in orders:
            producer.produce("shipments", order.value(), order.key(), on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        if any(errors) and "--check-delivery" in sys.argv:
            sys.exit(f"delivery error: {next(filter(None, errors))}")
        errors.clear()
        consumer.commit(asynchronous=False)
