"""An API that queues a Celery task for each order, and the worker that runs it.

By default, Celery acknowledges a task before it runs, so a crash loses it. With --acks-late, it is delivered again.
"""

import json
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

from celery import Celery  # type: ignore[import-not-found]

SHIPPED = Path(os.environ["WAVETANK_SHARED"], "remote", "shipped.jsonl")

app = Celery("shop", broker="amqp://rabbit")
app.conf.broker_transport_options = {"confirm_publish": True}
app.conf.task_acks_late = app.conf.task_reject_on_worker_lost = "--acks-late" in sys.argv


@app.task(name="ship")  # type: ignore[untyped-decorator]
def ship(order: dict[str, object]) -> None:
    time.sleep(0.2)  # the work
    with SHIPPED.open("a") as file:
        file.write(json.dumps(order) + "\n")


class Api(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        ship.delay(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.send_response(204)
        self.end_headers()


if __name__ == "__main__":
    if sys.argv[1] == "api":
        HTTPServer(("", 8000), Api).serve_forever()
    SHIPPED.parent.mkdir(exist_ok=True)
    app.worker_main(["worker", "--concurrency=2", "--loglevel=info"])
