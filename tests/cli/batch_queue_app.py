"""A worker that takes batches from a Redis list. Usage: batch_queue_app.py file|list [drop-rest] [threes].

A batch stays in the list until it is done. With `drop-rest`, a SIGTERM also removes what was fetched and not written.
With `threes`, a batch has three orders, unless they take too long to arrive.
"""

import os
import signal
import socket
import sys
import threading
import time

stopping = threading.Event()
signal.signal(signal.SIGTERM, lambda *_: stopping.set())
link = socket.create_connection(("queue", 6379), timeout=5)
replies = link.makefile("rb")


def reply():
    line = replies.readline()
    if line[:1] not in (b"*", b"$", b"+", b":"):
        raise ConnectionError(line)
    if line.startswith(b"*"):
        return [reply() for _ in range(int(line[1:]))]
    return replies.readline().strip().decode() if line.startswith(b"$") else line


def call(command):
    link.sendall(command.encode() + b"\r\n")
    return reply()


def write(order):
    if sys.argv[1] == "list":
        call(f"RPUSH done {order}")
        return
    time.sleep(0.004)
    with open(os.environ["WAVETANK_SHARED"] + "/done.txt", "a") as done:
        print(order, file=done, flush=True)
        os.fsync(done.fileno())


def fetch():
    if "threes" not in sys.argv:
        return call("LRANGE orders 0 99")
    deadline = time.monotonic() + 0.3
    while int(call("LLEN orders")[1:]) < 3 and time.monotonic() < deadline:
        time.sleep(0.02)
    return call("LRANGE orders 0 2")


print("reading", flush=True)
while not stopping.is_set():
    orders = fetch()
    for order in orders:
        if stopping.is_set() and "drop-rest" in sys.argv:
            break
        write(order)
    if orders:
        call(f"LTRIM orders {len(orders)} -1")
    else:
        time.sleep(0.02)
