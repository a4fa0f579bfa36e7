"""An application without Kafka, for services_test.py. Usage: queue_app.py api|queue|worker|member [OPTION…].

`api` passes each HTTP request on as one line in base64. `queue` hands those lines to `worker` one at a time, and again
if it leaves without an acknowledgement. In place of these two, a cluster of `member`s copies each line to all of them.
"""

import base64
import os
import socket
import sys
import threading
import time
from collections import deque

NODE = os.environ["WAVETANK_NODE"]
OUTPUT = os.path.join(os.environ["WAVETANK_SHARED"], NODE + ".jsonl")
OPTIONS = sys.argv[2:]


def serve(host, port, handle):
    def accept():
        while True:
            connection, (address, _) = listener.accept()
            threading.Thread(target=handle, args=(connection.makefile("rwb", 0), address)).start()

    listener = socket.create_server((host, port))
    threading.Thread(target=accept).start()


def connect(host, port):
    while True:
        try:
            return socket.create_connection((host, port)).makefile("rwb", 0)
        except ConnectionRefusedError:
            time.sleep(0.02)


def store(line):
    result = base64.b64decode(line) + b"\n"
    with open(OUTPUT, "ab+") as output:
        output.seek(0)
        if "remove-duplicates" not in OPTIONS or result not in output.readlines():
            output.write(result)


def api():
    def take(client, _):
        size = None
        while header := client.readline().strip().lower():
            if header.startswith(b"content-length:"):
                size = int(header.split()[1])
        if size is not None:
            server.write(base64.b64encode(client.read(size)) + b"\n")
            client.write(b"HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n")
        client.close()

    server = connect(OPTIONS[0], 7000)
    serve("", 8080, take)


def queue():
    def take(publisher, _):
        for line in publisher:
            waiting.append(line)
            available.release()

    def deliver(consumer, _):
        while available.acquire():
            line = waiting.popleft()
            try:
                consumer.write(line)
                if consumer.readline():
                    continue
            except OSError:
                pass
            waiting.appendleft(line)
            return available.release()

    waiting, available = deque(), threading.Semaphore(0)
    serve("", 8080, take)  # its own, although `api` has the same port
    serve("", 7001, deliver)
    serve("", 7000, take)


def worker():
    server = connect("queue", 7001)
    print("subscribed")
    for line in server:
        if "acknowledge-early" in OPTIONS:
            server.write(b"ack\n")
        time.sleep(1 if "slow" in OPTIONS else 0.05)
        store(line)
        if "acknowledge-early" not in OPTIONS:
            server.write(b"ack\n")


def member():
    def replicate(peer, address):
        if address not in map(socket.gethostbyname, members):
            os._exit(7)
        for line in peer:
            store(line)

    def take(client, _):
        for line in client:
            for peer in peers:
                peer.write(line)

    members = os.environ["WAVETANK_MEMBERS"].split(",")
    assert members[int(os.environ["WAVETANK_MEMBER_NUMBER"]) - 1] == NODE
    serve(NODE, 7001, replicate)
    peers = [connect(each, 7001) for each in members]
    serve("", 7000, take)


{"api": api, "queue": queue, "worker": worker, "member": member}[sys.argv[1]]()
threading.Event().wait()
