"""Stores each order in PostgreSQL and then announces it in Kafka. A crash between the two writes loses the event."""

import json
from http.server import BaseHTTPRequestHandler, HTTPServer

import psycopg2  # type: ignore[import-untyped]
from confluent_kafka import Producer  # type: ignore[import-not-found]

database = psycopg2.connect("postgresql://postgres@localhost:5432/postgres")
database.autocommit = True
cursor = database.cursor()
# Without the lock, one of two workers that start together can fail despite IF NOT EXISTS.
cursor.execute("SELECT pg_advisory_xact_lock(1); CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, cents int)")
producer = Producer({"bootstrap.servers": "localhost:9092", "enable.idempotence": True, "linger.ms": 0})


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            cursor.execute("INSERT INTO orders VALUES (%(id)s, %(cents)s)", order)
        except psycopg2.Error as error:
            raise SystemExit(f"database error: {error}") from error
        errors = []
        producer.produce("placed", json.dumps(order), order["id"], on_delivery=lambda error, _: errors.append(error))
        producer.flush()
        self.send_response(500 if any(errors) else 201)
        self.end_headers()


HTTPServer(("localhost", 8080), Orders).serve_forever()
