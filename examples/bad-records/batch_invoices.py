"""Writes an invoice for each order, at least once. Usage: batch_invoices.py [--skip-batch | --park]"""

import json
import os
import sys

from confluent_kafka import Consumer, Message, Producer  # type: ignore[import-not-found]

MALFORMED = (ValueError, KeyError, TypeError)
kafka: dict[str, object] = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer(kafka | {"enable.idempotence": True})
consumer = Consumer(kafka | {"group.id": "invoices", "enable.auto.commit": False, "auto.offset.reset": "earliest",
                             "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000})


def exit_on_error(error: object, _: object) -> None:
    if error:
        raise SystemExit(str(error))


def invoice_of(message: Message) -> str:
    order = json.loads(message.value())
    return json.dumps({"order": order["id"], "euros": order["cents"] / 100})


def send(topic: str, value: str | bytes | None) -> None:
    producer.produce(topic, value, on_delivery=exit_on_error)


def process(batch: list[Message]) -> None:
    if "--park" in sys.argv:  # the fix of both mistakes
        for message in batch:
            try:
                send("invoices", invoice_of(message))
            except MALFORMED:
                send("orders.dlq", message.value())
        return
    try:
        for invoice in [invoice_of(message) for message in batch]:
            send("invoices", invoice)
    except MALFORMED as error:
        if "--skip-batch" not in sys.argv:
            raise
        print(f"ERROR skipping a malformed batch: {error!r}", flush=True)


consumer.subscribe(["orders"])
while True:
    if polled := [message for message in consumer.consume(500, 0.2) if not message.error()]:
        process(polled)
        producer.flush()
        consumer.commit(asynchronous=False)
