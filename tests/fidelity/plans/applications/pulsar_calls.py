"""A producer behind an API, and an exclusive consumer that calls a service for each message. Both have defaults."""

import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.request import urlopen

import pulsar  # type: ignore[import]


class Api(BaseHTTPRequestHandler):
    producer: Any

    def do_POST(self) -> None:
        Api.producer.send(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(204)
        self.end_headers()


if __name__ == "__main__":
    client = pulsar.Client("pulsar://pulsar:6650")
    if sys.argv[1] == "api":
        Api.producer = client.create_producer("records")
        ThreadingHTTPServer(("", 8000), Api).serve_forever()
    consumer = client.subscribe("records", "calls")
    print("subscribed")
    while True:
        message = consumer.receive()
        urlopen("http://sink:8001/results", message.data(), timeout=5).close()
        consumer.acknowledge(message)
