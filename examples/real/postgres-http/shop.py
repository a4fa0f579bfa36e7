"""Stores each order in PostgreSQL and tells a shipping service. With --commit-first, it can lose orders."""

import json
import sys
import urllib.request

import psycopg2  # type: ignore[import-untyped]
from confluent_kafka import Consumer, KafkaError, Message  # type: ignore[import-not-found]


def is_record(message: Message) -> bool:
    """librdkafka never fetches again after this error, so the process must be restarted."""
    if message.error() and message.error().code() == KafkaError.NOT_COORDINATOR:
        raise SystemExit(message.error())
    return not message.error()


def main() -> None:
    commit_first = "--commit-first" in sys.argv
    # Keepalive and the timeout below end the wait for a reply on a connection that has died silently.
    database = psycopg2.connect("postgresql://postgres@localhost:5432/postgres", keepalives_idle=10)
    database.autocommit = True
    cursor = database.cursor()
    # Without the lock, one of two workers that start together can fail despite IF NOT EXISTS.
    cursor.execute("SELECT pg_advisory_xact_lock(1);"
                   "CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, cents int, at timestamptz DEFAULT now())")
    consumer = Consumer({
        "bootstrap.servers": "localhost:9092",
        "group.id": "shop",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
    })
    consumer.subscribe(["shop.orders"])
    while True:
        message = consumer.poll(1)
        if message is None or not is_record(message):
            continue
        order = json.loads(message.value())
        if commit_first:
            consumer.commit(message=message, asynchronous=False)
        cursor.execute("INSERT INTO orders VALUES (%s, %s) ON CONFLICT DO NOTHING", (order["id"], order["cents"]))
        # An error ends the process, and the order is read again after the restart.
        shipment = json.dumps({"order": order["id"]}).encode()
        urllib.request.urlopen("http://shipping:8080/shipments", shipment, timeout=10).close()
        if not commit_first:
            consumer.commit(message=message, asynchronous=False)


if __name__ == "__main__":
    main()
