"""Orders go by HTTP into PostgreSQL, through an outbox into Kafka, and as invoices into MariaDB.

Usage: outbox.py setup | api | relay | billing. Each program exits on an error, and continues after its restart.
"""

import json
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import psycopg2  # type: ignore[import-untyped]
import pymysql  # type: ignore[import-untyped]
from confluent_kafka import Consumer, KafkaError, Message, Producer  # type: ignore[import-not-found]


def is_record(message: Message) -> bool:
    """librdkafka never fetches again after this error, so the process must be restarted."""
    if message.error() and message.error().code() == KafkaError.NOT_COORDINATOR:
        raise SystemExit(message.error())
    return not message.error()


def postgres() -> Any:
    # Keepalive and the timeout below end the wait for a reply on a connection that has died silently.
    database = psycopg2.connect("postgresql://postgres@localhost:5432/postgres", keepalives_idle=10)
    database.autocommit = True
    return database.cursor()


def mariadb() -> Any:
    return pymysql.connect(host="127.0.0.1", user="root", database="test", autocommit=True, read_timeout=10).cursor()


def setup() -> None:
    postgres().execute("CREATE TABLE orders (id text PRIMARY KEY, cents int);"
                       "CREATE TABLE outbox (number serial PRIMARY KEY, id text, event text)")
    mariadb().execute("CREATE TABLE invoices (order_id varchar(40) PRIMARY KEY, cents int)")


def api() -> None:
    """Stores an order and its event in one transaction."""
    cursor = postgres()

    class Orders(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            try:
                cursor.execute("BEGIN; INSERT INTO orders VALUES (%(id)s, %(cents)s);"
                               "INSERT INTO outbox (id, event) VALUES (%(id)s, %(event)s); COMMIT",
                               {**order, "event": json.dumps(order)})
            except psycopg2.Error as error:
                sys.exit(f"database error: {error}")
            self.send_response(201)
            self.end_headers()

    HTTPServer(("localhost", 8080), Orders).serve_forever()


def relay() -> None:
    """Deletes an event only after Kafka has acknowledged it, so a crash can repeat an event but not lose it."""
    cursor = postgres()
    producer = Producer({"bootstrap.servers": "localhost:9092", "enable.idempotence": True})
    errors: list[Any] = []
    while True:
        cursor.execute("SELECT number, id, event FROM outbox ORDER BY number LIMIT 1000")
        rows = cursor.fetchall()
        for _, key, event in rows:
            producer.produce("placed", event, key, on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        if any(errors):
            sys.exit(f"Kafka error: {next(filter(None, errors))}")
        errors.clear()
        if rows:
            cursor.execute("DELETE FROM outbox WHERE number = ANY(%s)", ([row[0] for row in rows],))
        time.sleep(0.2)


def billing() -> None:
    """The primary key discards a repeated event. Offsets are committed after the rows."""
    cursor = mariadb()
    consumer = Consumer({
        "bootstrap.servers": "localhost:9092",
        "group.id": "billing",
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "session.timeout.ms": 6000,
        "heartbeat.interval.ms": 1000,
    })
    consumer.subscribe(["placed"])
    while True:
        orders = [json.loads(message.value()) for message in consumer.consume(100, 0.2) if is_record(message)]
        if orders:
            cursor.executemany("INSERT IGNORE INTO invoices VALUES (%(id)s, %(cents)s)", orders)
            consumer.commit(asynchronous=False)


if __name__ == "__main__":
    {"setup": setup, "api": api, "relay": relay, "billing": billing}[sys.argv[1]]()
