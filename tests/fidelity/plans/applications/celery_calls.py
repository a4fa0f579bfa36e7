"""An API that queues a Celery task for each record, and a worker whose task calls a service, as in the model.

Everything has Celery's defaults, except for `acks_late` and `confirm_publish` with --safe.
"""

import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

from celery import Celery  # type: ignore[import]

app = Celery("calls", broker="amqp://rabbit")
app.conf.task_acks_late = "--safe" in sys.argv
app.conf.broker_transport_options = {"confirm_publish": "--safe" in sys.argv}


@app.task(name="call")  # type: ignore[misc]
def call(record: str) -> None:
    time.sleep(0.4)
    urlopen("http://sink:8001/results", record.encode(), timeout=5).close()


class Api(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        call.delay(self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(204)
        self.end_headers()


if __name__ == "__main__":
    if sys.argv[1] == "api":
        ThreadingHTTPServer(("", 8000), Api).serve_forever()
    app.worker_main(["worker", "--concurrency=4", "--loglevel=info"])
