"""An API that publishes each order to Pulsar, and a consumer that writes its invoice to SQLite.

The consumer acknowledges an order first, so a crash loses it. With --write-first, the order is delivered again, and the
primary key discards the second write.
"""

import json
import os
import sqlite3
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pulsar  # type: ignore[import-not-found]

DATABASE = Path(os.environ["WAVETANK_SHARED"], "remote", "shop.db")


class Api(BaseHTTPRequestHandler):
    producer: Any

    def do_POST(self) -> None:
        Api.producer.send(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(204)
        self.end_headers()


def bill(consumer: Any, write_first: bool) -> None:
    DATABASE.parent.mkdir(exist_ok=True)
    database = sqlite3.connect(DATABASE, isolation_level=None)
    database.execute("CREATE TABLE IF NOT EXISTS invoices (id text PRIMARY KEY, cents int)")
    print("subscribed")
    while True:
        message = consumer.receive()
        if not write_first:
            consumer.acknowledge(message)
        time.sleep(0.2)  # the work
        database.execute("INSERT OR IGNORE INTO invoices VALUES (:id, :cents)", json.loads(message.data()))
        if write_first:
            consumer.acknowledge(message)


if __name__ == "__main__":
    client = pulsar.Client("pulsar://pulsar:6650")
    if sys.argv[1] == "api":
        Api.producer = client.create_producer("orders")
        HTTPServer(("", 8000), Api).serve_forever()
    bill(client.subscribe("orders", "billing", pulsar.ConsumerType.Shared), "--write-first" in sys.argv)
