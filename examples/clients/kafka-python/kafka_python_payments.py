"""Copies orders to payments with kafka-python.

Claim: exactly once, with the transactional producer and the consumer's group metadata.
https://kafka-python.readthedocs.io/en/master/apidoc/KafkaProducer.html

A session timeout of 6 s and a transaction timeout of 10 s keep test runs short.
"""

import logging
import os
import signal
import threading

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata  # type: ignore[import-untyped]
from kafka.errors import KafkaError  # type: ignore[import-untyped]

logging.basicConfig(level=logging.WARNING)
brokers = os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")
consumer = KafkaConsumer(
    "orders",
    bootstrap_servers=brokers,
    group_id="payments",
    enable_auto_commit=False,
    auto_offset_reset="earliest",
    isolation_level="read_committed",
    session_timeout_ms=6000,
    heartbeat_interval_ms=1000,
)
producer = KafkaProducer(
    bootstrap_servers=brokers,
    transactional_id="payments-" + os.environ["WAVETANK_NODE"],
    transaction_timeout_ms=10_000,
)


def pay_next_orders() -> None:
    """Runs one transaction. Rebalances happen within poll, when no transaction is open."""
    polled = consumer.poll(timeout_ms=500)
    if not polled:
        return
    member = consumer.group_metadata()
    offsets = {partition: OffsetAndMetadata(orders[-1].offset + 1, "", -1) for partition, orders in polled.items()}
    producer.begin_transaction()
    try:
        for orders in polled.values():
            for order in orders:
                producer.send("payments", order.value, order.key)
        producer.send_offsets_to_transaction(offsets, member)
        producer.commit_transaction()
    except KafkaError as error:
        logging.warning("aborting: %r", error)
        producer.abort_transaction()  # raises after a fatal error, which ends the process
        rewind()


def rewind() -> None:
    for partition in consumer.assignment():
        if (committed := consumer.committed(partition)) is None:
            consumer.seek_to_beginning(partition)
        else:
            consumer.seek(partition, committed)


stopping = threading.Event()
for number in signal.SIGINT, signal.SIGTERM:
    signal.signal(number, lambda *_: stopping.set())
with consumer, producer:
    producer.init_transactions()
    while not stopping.is_set():
        pay_next_orders()
