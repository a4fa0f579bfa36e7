"""Writes an invoice for each order, at least once. Usage: invoices.py GROUP [--currency]"""

import json
import os
import signal
import sys
import threading

from confluent_kafka import Consumer, KafkaException, Producer  # type: ignore[import-not-found]

kafka: dict[str, object] = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer(kafka | {"enable.idempotence": True})
consumer = Consumer(kafka | {"group.id": sys.argv[1], "enable.auto.commit": False, "auto.offset.reset": "earliest",
                             "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000})
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def exit_on_error(error: object, _: object) -> None:
    if error:
        raise SystemExit(str(error))


consumer.subscribe(["orders"])
while not stopping.is_set():
    batch = [message for message in consumer.consume(500, 0.2) if not message.error()]
    for message in batch:
        order = json.loads(message.value())
        invoice = {"order": order["id"], "cents": order["cents"]}
        if "--currency" in sys.argv:
            invoice["currency"] = "EUR"
        producer.produce("invoices", json.dumps(invoice), message.key(), on_delivery=exit_on_error)
    producer.flush()
    try:
        if batch:
            consumer.commit(asynchronous=False)
    except KafkaException as failure:  # in a rebalance; the next owner reads the batch again
        print(failure)
consumer.close()
