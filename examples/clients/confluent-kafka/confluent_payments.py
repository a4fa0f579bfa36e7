"""Copies orders to payments with confluent-kafka.

Claim: exactly once, with the transactional producer.
https://docs.confluent.io/platform/current/clients/confluent-kafka-python/html/index.html#transactional-api

A session timeout of 6 s and a transaction timeout of 10 s keep test runs short.
"""

import logging
import os
import signal
import threading
from collections.abc import Callable

from confluent_kafka import (  # type: ignore[import-not-found]
    OFFSET_BEGINNING,
    Consumer,
    KafkaError,
    KafkaException,
    Message,
    Producer,
    TopicPartition,
)

brokers = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
consumer = Consumer({
    "bootstrap.servers": brokers,
    "group.id": "payments",
    "enable.auto.commit": False,
    "auto.offset.reset": "earliest",
    "isolation.level": "read_committed",
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 1000,
})
producer = Producer({
    "bootstrap.servers": brokers,
    "transactional.id": "payments-" + os.environ["WAVETANK_NODE"],
    "transaction.timeout.ms": 10_000,
})
orders: list[Message] = []  # polled, and not yet in a transaction


def retry(call: Callable[..., None], *arguments: object) -> None:
    while True:
        try:
            return call(*arguments)
        except KafkaException as failure:
            if not failure.args[0].retriable():
                raise
            logging.warning("retrying: %s", failure)


def poll() -> None:
    orders.clear()
    while len(orders) < 500 and (message := consumer.poll(0 if orders else 0.5)) is not None:
        if (error := message.error()) is None:
            orders.append(message)
        elif error.fatal() or error.code() == KafkaError._FATAL:
            raise KafkaException(error)
        else:
            logging.warning("cannot fetch: %s", error)


def pay() -> None:
    """Runs one transaction. An error that is neither retriable nor abortable ends the process."""
    ends = {order.partition(): order.offset() + 1 for order in orders}
    offsets = [TopicPartition("orders", partition, end) for partition, end in ends.items()]
    try:
        producer.begin_transaction()
        for order in orders:
            producer.produce("payments", order.value(), order.key())
        retry(producer.send_offsets_to_transaction, offsets, consumer.consumer_group_metadata())
        retry(producer.commit_transaction)
    except KafkaException as failure:
        if not failure.args[0].txn_requires_abort():
            raise
        logging.warning("aborting: %s", failure)
        retry(producer.abort_transaction)
        rewind()


def rewind() -> None:
    assigned = consumer.assignment()
    for committed in consumer.committed(assigned) if assigned else []:
        if committed.error:
            raise KafkaException(committed.error)
        if committed.offset < 0:
            committed.offset = OFFSET_BEGINNING
        consumer.seek(committed)


retry(producer.init_transactions)
stopping = threading.Event()
for number in signal.SIGINT, signal.SIGTERM:
    signal.signal(number, lambda *_: stopping.set())
# The default assignors revoke all partitions, so the next owners read the dropped orders again.
consumer.subscribe(["orders"], on_revoke=lambda *_: orders.clear())
try:
    while not stopping.is_set():
        poll()
        if orders:
            pay()
finally:
    consumer.close()
