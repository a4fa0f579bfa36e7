"""An API that appends each order to a queue of sequential nodes in ZooKeeper.

After a lost connection, a create may or may not have happened, so a plain retry can append the order twice. With
--look-first, the client first looks for its node, whose name begins with the order's id.
"""

import json
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer

from kazoo.client import KazooClient  # type: ignore[import-not-found]
from kazoo.exceptions import ConnectionLoss, SessionExpiredError, SessionMovedError  # type: ignore[import-not-found]

client = KazooClient("zk-1:2181,zk-2:2181,zk-3:2181", connection_retry={"max_tries": -1, "max_delay": 2})


def has_node(prefix: str) -> bool:
    client.sync("/orders")  # The new server may be behind the leader.
    return any(child.startswith(prefix) for child in client.get_children("/orders"))


def append(order: bytes) -> None:
    prefix = json.loads(order)["id"] + "#"
    look_first = False
    while True:
        try:
            if not (look_first and has_node(prefix)):
                client.create("/orders/" + prefix, order, sequence=True)
            return
        except (ConnectionLoss, SessionExpiredError, SessionMovedError):
            look_first = "--look-first" in sys.argv
            time.sleep(0.1)


class Api(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        append(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response(204)
        self.end_headers()


if __name__ == "__main__":
    client.start()
    client.ensure_path("/orders")
    HTTPServer(("", 8000), Api).serve_forever()
