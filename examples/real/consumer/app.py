"""Numbers the orders of each key, exactly once. Each flag adds a mistake that only a fault reveals."""

import argparse
import json
import os
from collections import Counter

from confluent_kafka import Consumer, KafkaException, Message, Producer, TopicPartition  # type: ignore[import-not-found]

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--commit-first", action="store_true", help="commit the offsets before writing the output")
parser.add_argument("--commit-outside", action="store_true", help="commit the offsets after the transaction")
parser.add_argument("--forget-state", action="store_true", help="do not restore the counts of an assigned partition")
flags = parser.parse_args()

kafka = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
# With its default recovery strategy, librdkafka 2.16 can hang in send_offsets_to_transaction() after a reset.
producer = Producer({**kafka, "transactional.id": os.environ["WAVETANK_NODE"], "transaction.timeout.ms": 10_000,
                     "metadata.recovery.strategy": "none"})
consumer = Consumer({**kafka, "group.id": "numbering", "enable.auto.commit": False, "auto.offset.reset": "earliest",
                     "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000})
counts: dict[int, Counter[str]] = {}  # by partition; small enough to be committed as the metadata of its offset
batch: list[Message] = []


def restore(_: Consumer, partitions: list[TopicPartition]) -> None:
    committed = consumer.committed(partitions) if partitions else []
    for each in committed:
        counts[each.partition] = Counter({} if flags.forget_state else json.loads(each.metadata or "{}"))
        print(f"WAVETANK owns orders/{each.partition}", flush=True)
    consumer.assign(committed)


def process() -> None:
    rows, ends = [], {}
    for message in batch:
        key, partition = message.key().decode(), message.partition()
        counts[partition][key] += 1
        rows.append((key, {"id": json.loads(message.value())["id"], "number": counts[partition][key]}))
        ends[partition] = message.offset() + 1
    offsets = [TopicPartition("orders", each, end, json.dumps(counts[each])) for each, end in ends.items()]
    if flags.commit_first:
        consumer.commit(offsets=offsets, asynchronous=False)
    producer.begin_transaction()
    for key, row in rows:
        producer.produce("numbered", json.dumps(row), key)
    if not (flags.commit_first or flags.commit_outside):
        producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
    producer.commit_transaction()
    if flags.commit_outside:
        consumer.commit(offsets=offsets, asynchronous=False)


producer.init_transactions()
producer.list_topics("numbered")  # otherwise the first transaction waits for the topic's metadata
consumer.subscribe(["orders"], on_assign=restore, on_revoke=lambda *_: batch.clear())
while True:
    batch.clear()
    while len(batch) < 500 and (polled := consumer.poll(0 if batch else 0.5)) is not None:
        if not polled.error():
            batch.append(polled)
        elif polled.error().name() == "NOT_COORDINATOR":  # librdkafka never fetches again after this error
            raise SystemExit(polled.error())
    try:
        if batch:
            process()
    except KafkaException as failure:
        if not failure.args[0].txn_requires_abort():
            raise
        producer.abort_transaction()
        restore(consumer, consumer.assignment())
