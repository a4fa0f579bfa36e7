"""Numbers each customer's orders. The counts of a partition are committed as the metadata of its offset."""

import argparse
import json
import os
import signal
import threading
from collections import Counter

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition  # type: ignore[import-not-found]

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("--formats", nargs="+", choices=["counts", "customers"], help="of the state, to read and to write")
formats = parser.parse_args().formats

kafka: dict[str, object] = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
producer = Producer(kafka | {"enable.idempotence": True})
consumer = Consumer(kafka | {"group.id": "numbering", "enable.auto.commit": False, "auto.offset.reset": "earliest",
                             "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000})
counts: dict[int, Counter[str]] = {}  # by partition
ends: dict[int, int] = {}  # the offsets that are not committed yet
stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())


def encode(state: Counter[str]) -> str:
    both = {"counts": state, "customers": {name: {"orders": count} for name, count in state.items()}}
    return json.dumps({name: both[name] for name in formats})


def decode(text: str) -> Counter[str]:
    stored = json.loads(text or "{}")
    if "customers" in formats and "customers" in stored:
        return Counter({name: customer["orders"] for name, customer in stored["customers"].items()})
    return Counter(stored.get("counts", {}) if "counts" in formats else {})


def restore(_: Consumer, partitions: list[TopicPartition]) -> None:
    ends.clear()
    committed = consumer.committed(partitions) if partitions else []
    for each in committed:
        counts[each.partition] = decode(each.metadata)
    consumer.assign(committed)


def exit_on_error(error: object, _: object) -> None:
    if error:
        raise SystemExit(str(error))


consumer.subscribe(["orders"], on_assign=restore)
while not stopping.is_set():
    message = consumer.poll(0 if ends else 0.2)
    if message is not None and not message.error():
        order, state = json.loads(message.value()), counts[message.partition()]
        state[order["customer"]] += 1
        result = {"id": order["id"], "customer": order["customer"], "number": state[order["customer"]]}
        producer.produce("numbered", json.dumps(result), message.key(), on_delivery=exit_on_error)
        ends[message.partition()] = message.offset() + 1
        continue
    producer.flush()
    owned = {each.partition for each in consumer.assignment()}
    try:
        if offsets := [TopicPartition("orders", each, ends[each], encode(counts[each])) for each in owned & set(ends)]:
            consumer.commit(offsets=offsets, asynchronous=False)
    except KafkaException as failure:  # in a rebalance; the next owner starts from the last commit
        print(failure)
    ends.clear()
producer.flush()
consumer.close()
