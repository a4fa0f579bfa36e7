"""An API that publishes each order to a RabbitMQ cluster, and a worker that writes it to a file.

The queue is replicated, but without --confirm the API accepts an order that the broker may never get.
"""

import os
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pika  # type: ignore[import-not-found]

SHIPPED = Path(os.environ["WAVETANK_SHARED"], "remote", "shipped.jsonl")
PERSISTENT = pika.BasicProperties(delivery_mode=pika.DeliveryMode.Persistent)
# The name `rabbit` leads to each node in turn.
BROKER = pika.ConnectionParameters("rabbit", heartbeat=10)


def connect() -> Any:
    while True:
        try:
            channel = pika.BlockingConnection(BROKER).channel()
            channel.queue_declare("orders", durable=True, arguments={"x-queue-type": "quorum"})
            if "--confirm" in sys.argv:
                channel.confirm_delivery()
            return channel
        except (pika.exceptions.AMQPError, pika.adapters.utils.connection_workflow.AMQPConnectorException) as error:
            print("cannot connect:", repr(error))
            time.sleep(1)


class Api(BaseHTTPRequestHandler):
    channel: Any

    def do_POST(self) -> None:
        order = self.rfile.read(int(self.headers["Content-Length"]))
        while True:
            try:
                Api.channel.basic_publish("", "orders", order, PERSISTENT, mandatory=True)
                break
            except pika.exceptions.AMQPError as error:
                print("publishing again after", repr(error))
                Api.channel = connect()
        self.send_response(204)
        self.end_headers()


def ship() -> None:
    """A lost connection ends the process, and Wavetank restarts it."""
    SHIPPED.parent.mkdir(exist_ok=True)
    channel = connect()
    channel.basic_qos(prefetch_count=1)
    print("consuming")
    for delivery, _, order in channel.consume("orders"):
        with SHIPPED.open("ab") as file:
            file.write(order + b"\n")
        channel.basic_ack(delivery.delivery_tag)


if __name__ == "__main__":
    if sys.argv[1] == "api":
        Api.channel = connect()
        HTTPServer(("", 8000), Api).serve_forever()
    ship()
