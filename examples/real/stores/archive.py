"""Stores each order in MariaDB, MongoDB, Redis and a file. With --commit-first, it can lose orders."""

import json
import os
import sys
from pathlib import Path

import pymongo  # type: ignore[import-not-found]
import pymysql  # type: ignore[import-untyped]
import redis  # type: ignore[import-not-found]
from confluent_kafka import Consumer, KafkaError, Message  # type: ignore[import-not-found]


def is_record(message: Message) -> bool:
    """librdkafka never fetches again after this error, so the process must be restarted."""
    if message.error() and message.error().code() == KafkaError.NOT_COORDINATOR:
        raise SystemExit(message.error())
    return not message.error()


def main() -> None:
    commit_first = "--commit-first" in sys.argv
    table = pymysql.connect(host="mariadb", user="shop", database="test", autocommit=True).cursor()
    table.execute("CREATE TABLE IF NOT EXISTS orders (id varchar(40) PRIMARY KEY, cents int)")
    # Without the journal, a kill of MongoDB loses writes that it has acknowledged.
    collection = pymongo.MongoClient("mongodb://mongodb/?journal=true").shop.orders
    hashes = redis.Redis("redis")
    folder = Path(os.environ["WAVETANK_SHARED"]) / "log"
    folder.mkdir(exist_ok=True)
    consumer = Consumer({
        "bootstrap.servers": "localhost:9092",
        "group.id": "archive",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
    })
    consumer.subscribe(["orders"])
    while True:
        message = consumer.poll(1)
        if message is None or not is_record(message):
            continue
        order = json.loads(message.value())
        if commit_first:
            consumer.commit(message=message, asynchronous=False)
        table.execute("INSERT IGNORE INTO orders VALUES (%(id)s, %(cents)s)", order)
        collection.replace_one({"id": order["id"]}, order, upsert=True)
        hashes.hset("order:" + order["id"], mapping=order)
        with (folder / f"{message.partition()}.jsonl").open("a") as log:
            log.write(json.dumps(order) + "\n")
            log.flush()
            os.fsync(log.fileno())
        if not commit_first:
            consumer.commit(message=message, asynchronous=False)


if __name__ == "__main__":
    main()
