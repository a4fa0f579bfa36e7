#!/usr/bin/env python3
"""`wavetank verify` with librdkafka's mock cluster and a mock schema registry. Arguments: PROGRAM CATALOGUE."""

import ctypes
import ctypes.util
import json
import os
import socket
import socketserver
import struct
import subprocess
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer

from verifying import PROGRAM, START, Record, VerifyCase, avro_bytes, avro_long, binary_kcat, framed, lines, rpk

VALUES = [{"id": i} for i in range(40)]
PRODUCE, FETCH, LIST_OFFSETS, METADATA, OFFSET_FETCH, FIND_COORDINATOR = 0, 1, 2, 3, 9, 10
RETRIABLE = {
    "CORRUPT_MESSAGE": 2,
    "UNKNOWN_TOPIC_OR_PARTITION": 3,
    "LEADER_NOT_AVAILABLE": 5,
    "NOT_LEADER_OR_FOLLOWER": 6,
    "REQUEST_TIMED_OUT": 7,
    "BROKER_NOT_AVAILABLE": 8,
    "REPLICA_NOT_AVAILABLE": 9,
    "NETWORK_EXCEPTION": 13,
    "COORDINATOR_LOAD_IN_PROGRESS": 14,
    "COORDINATOR_NOT_AVAILABLE": 15,
    "NOT_COORDINATOR": 16,
    "KAFKA_STORAGE_ERROR": 56,
    "FETCH_SESSION_ID_NOT_FOUND": 70,
    "INVALID_FETCH_SESSION_EPOCH": 71,
    "LISTENER_NOT_FOUND": 72,
    "FENCED_LEADER_EPOCH": 74,
    "UNKNOWN_LEADER_EPOCH": 75,
    "OFFSET_NOT_AVAILABLE": 78,
    "UNSTABLE_OFFSET_COMMIT": 88,
    "UNKNOWN_TOPIC_ID": 100,
    "INCONSISTENT_TOPIC_ID": 103,
    "FETCH_SESSION_TOPIC_ID_ERROR": 106,
    "a closed connection": -195,
}
GROUP_AUTHORIZATION_FAILED = 30

KAFKA = ctypes.CDLL(ctypes.util.find_library("rdkafka"))
for function in "conf_new", "new", "topic_new", "handle_mock_cluster", "topic_partition_list_new":
    getattr(KAFKA, "rd_kafka_" + function).restype = ctypes.c_void_p
KAFKA.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p


def client(kind, settings):
    conf, none = ctypes.c_void_p(KAFKA.rd_kafka_conf_new()), ctypes.c_size_t(0)
    for name, value in {**settings, "log_level": "0"}.items():
        KAFKA.rd_kafka_conf_set(conf, name.encode(), value.encode(), None, none)
    return ctypes.c_void_p(KAFKA.rd_kafka_new(kind, conf, None, none))


def sized(data, length=">i"):
    return struct.pack(length, len(data)) + data


def read_frame(stream):
    return stream.read(int.from_bytes(stream.read(4)))


class Cluster:
    """A mock broker on loopback whose topics have two partitions."""

    def __init__(self, topics):
        self.producer = client(0, {"test.mock.num.brokers": "1"})
        self.mock = ctypes.c_void_p(KAFKA.rd_kafka_handle_mock_cluster(self.producer))
        self.brokers = KAFKA.rd_kafka_mock_cluster_bootstraps(self.mock).decode()
        self.url = f"kafka://{self.brokers}"
        self.address = "127.0.0.1", int(self.brokers.split(":")[1])
        for name, values in topics.items():
            KAFKA.rd_kafka_mock_topic_create(self.mock, name.encode(), 2, 1)
            topic = ctypes.c_void_p(KAFKA.rd_kafka_topic_new(self.producer, name.encode(), None))
            for i, value in enumerate(values):
                data = value if isinstance(value, bytes) else json.dumps(value).encode()
                KAFKA.rd_kafka_produce(
                    topic, i % 2, 2, data, ctypes.c_size_t(len(data)), None, ctypes.c_size_t(0), None
                )
            KAFKA.rd_kafka_topic_destroy(topic)
        assert KAFKA.rd_kafka_flush(self.producer, 30_000) == 0

    def __enter__(self):
        return self

    def __exit__(self, *_):
        KAFKA.rd_kafka_destroy(self.producer)

    def commit(self, group, topic, offsets):
        consumer = client(1, {"bootstrap.servers": self.brokers, "group.id": group})
        entries = ctypes.c_void_p(KAFKA.rd_kafka_topic_partition_list_new(2))
        for partition, offset in offsets.items():
            KAFKA.rd_kafka_topic_partition_list_add(entries, topic.encode(), partition)
            KAFKA.rd_kafka_topic_partition_list_set_offset(entries, topic.encode(), partition, ctypes.c_int64(offset))
        assert KAFKA.rd_kafka_commit(consumer, entries, 0) == 0
        KAFKA.rd_kafka_topic_partition_list_destroy(entries)
        KAFKA.rd_kafka_destroy_flags(consumer, 8)

    def append_commit_marker(self, topic, partition):
        """The mock writes no markers, but stores one that is sent as a batch. Kafka's varints are Avro's."""
        key, value = struct.pack(">hh", 0, 1), struct.pack(">hi", 0, 0)
        record = avro_bytes(bytes(3) + avro_bytes(key) + avro_bytes(value) + avro_long(0))
        transactional_control, no_producer = 0x30, struct.pack(">qhi", -1, -1, -1)
        header = struct.pack(">ibIhiqq", 0, 2, 0, transactional_control, 0, START, START) + no_producer
        batch = bytes(8) + sized(header + struct.pack(">i", 1) + record)
        request = struct.pack(">hhihhhii", PRODUCE, 3, 0, -1, -1, 1, 30_000, 1) + sized(topic.encode(), ">h")
        with socket.create_connection(self.address) as connection, connection.makefile("rb") as stream:
            connection.sendall(sized(request + struct.pack(">ii", 1, partition) + sized(batch)))
            read_frame(stream)

    def fail(self, request, error, times):
        for _ in range(times):
            KAFKA.rd_kafka_mock_broker_push_request_error_rtts(self.mock, 1, request, ctypes.c_size_t(1), error, 0)

    def errors_left(self, request):
        count = ctypes.c_size_t(0)
        KAFKA.rd_kafka_mock_broker_error_stack_cnt(self.mock, 1, request, ctypes.byref(count))
        return count.value


class Topics(VerifyCase):
    def test_topics_are_read_to_their_end(self):
        broker = self.enterContext(Cluster({"in": VALUES, "out": VALUES[:3] + VALUES[4:], "empty": []})).url
        self.verify("--input", f"{broker}/in", "--output", f"{broker}/out", "--id", "payload.id", status=1)
        self.assertIn("in, partition 1, offset 1: lost", self.printed)
        self.verify("--input", f"{broker}/in", "--output", f"{broker}/empty", "--id", "payload.id", status=5)
        self.assertIn("the output empty is empty", self.printed)

    def test_a_partition_that_the_group_never_committed_is_pending(self):
        cluster = self.enterContext(Cluster({"in": VALUES}))
        cluster.commit("g", "in", {0: 20})
        self.write("out", lines(VALUES[::2]))
        result = self.verify("--input", f"{cluster.url}/in", "--output", "out", "--id", "id", "--group", "g", status=0)
        self.assertEqual(result["found"], {"pending": 20})

    def test_an_unreachable_broker_is_named_and_secrets_are_not(self):
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{closed.getsockname()[1]}"
        self.write("out", lines(VALUES))
        login = 'sasl.jaas.config=PlainLoginModule required username="reader" password="hunter2";\n'
        cases = {
            f"security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n{login}": "the broker is unreachable",
            "security.protocol=hunter2\n": "does not accept the value of security.protocol",
            "hunter2\n": "line 1 is not NAME=VALUE",
            "ssl.truststore.location=hunter2.jks\n": "Java key store",
        }
        options = "--output", "out", "--id", "id", "--kafka-timeout", "100ms", "--kafka-config", "client"
        for properties, message in cases.items():
            self.write("client", properties)
            self.verify("--input", f"kafka://{address}/in", *options, status=2)
            self.assertIn(message, self.printed)
            self.assertNotIn("hunter2", self.printed)
        self.verify("--input", f"kafka://reader:hunter2@{address}/in", *options, status=2)
        self.assertNotIn("hunter2", self.printed)


class TimeLimits(VerifyCase):
    """Each record is written 50 ms after its input, and the offsets between the records have no gaps."""

    INPUT = tuple({"id": i, "ts": START + 100 * i} for i in range(40))
    OUTPUT = tuple({"id": value["id"], "at": value["ts"] + 50} for value in INPUT)

    def latency(self, limit, *outputs, status):
        self.write("in", lines(self.INPUT))
        options = "--id", "payload.id", "--time", "ts", "--written-at", "at", "--expect", f"latency.max={limit}"
        self.verify("--input", "in", *(f"--output={output}" for output in outputs), *options, status=status)
        return self.printed

    def relay(self, cluster, isolation_level, end, reported_end):
        """The URL of a relay to `cluster`, which gives clients with `isolation_level` another end of each partition."""

        class Handler(socketserver.StreamRequestHandler):
            def handle(self):
                ports = [struct.pack(">i", port) for _, port in (cluster.address, self.server.server_address)]
                ends = [struct.pack(">q", offset) for offset in (end, reported_end)]
                with socket.create_connection(cluster.address) as broker, broker.makefile("rb") as responses:
                    while request := read_frame(self.rfile):
                        broker.sendall(sized(request))
                        response = read_frame(responses)
                        kind, client_id_length = struct.unpack_from(">h6xh", request)
                        if kind == METADATA:
                            response = response.replace(*ports)
                        if kind == LIST_OFFSETS and request[10 + client_id_length + 4] == isolation_level:
                            response = response.replace(*ends)
                        self.wfile.write(sized(response))

        server = self.enterContext(socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler))
        server.handle_error = lambda *_: None  # the client hangs up during a fetch
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"kafka://127.0.0.1:{server.server_address[1]}"

    def test_a_topic_meets_a_limit_until_a_marker_follows_its_last_record(self):
        cluster = self.enterContext(Cluster({"out": self.OUTPUT}))
        self.latency("50ms", f"{cluster.url}/out", status=0)
        cluster.append_commit_marker("out", 1)
        self.latency("49ms", f"{cluster.url}/out", status=1)
        self.assertIn("suggest transactions", self.latency("50ms", f"{cluster.url}/out", status=6))

    def test_a_marker_may_lie_behind_an_open_transaction_but_not_in_a_topic_that_only_grows(self):
        read_uncommitted, read_committed = 0, 1
        cluster = self.enterContext(Cluster({"growing": self.OUTPUT, "open": self.OUTPUT + self.OUTPUT[:2]}))
        growing = self.relay(cluster, read_uncommitted, end=20, reported_end=19)
        self.latency("50ms", f"{growing}/growing", status=0)
        held_back = self.relay(cluster, read_committed, end=21, reported_end=20)
        self.assertIn("suggest transactions", self.latency("50ms", f"{held_back}/open", status=6))

    def test_each_part_of_an_output_must_show_its_commits(self):
        cluster = self.enterContext(Cluster({"early": self.OUTPUT[:20], "late": self.OUTPUT[20:]}))
        self.latency("50ms", f"{cluster.url}/early", f"{cluster.url}/late", status=0)
        self.write("sink/part-0-0", lines(self.OUTPUT[20:]))
        self.assertIn("only after their commit", self.latency("50ms", f"{cluster.url}/early", "sink", status=6))


class Recovering(VerifyCase):
    def setUp(self):
        super().setUp()
        self.write("out", lines(VALUES[:3] + VALUES[4:]))

    def against(self, cluster, *options):
        command = [PROGRAM, "verify", "--input", f"{cluster.url}/in", "--output", "out", "--id", "id", *options]
        done = subprocess.run(command, cwd=self.folder, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    def test_each_retriable_error_is_retried_in_each_request(self):
        requests = FETCH, LIST_OFFSETS, OFFSET_FETCH, FIND_COORDINATOR

        def attempt(error):
            with Cluster({"in": VALUES}) as cluster:
                cluster.commit("g", "in", {0: 20, 1: 20})
                for request in requests:
                    cluster.fail(request, error, 3)
                # All attempts run at once, so the default timeout can expire on a busy machine.
                result = self.against(cluster, "--group", "g", "--kafka-timeout", "1min")
                return *result, [cluster.errors_left(request) for request in requests]

        with ThreadPoolExecutor(len(RETRIABLE)) as pool:
            for name, (status, printed, left) in zip(RETRIABLE, pool.map(attempt, RETRIABLE.values()), strict=True):
                with self.subTest(name):
                    self.assertEqual((status, left), (1, [0, 0, 0, 0]), printed)
                    self.assertIn("40 records: 1 lost, 0 duplicated", printed)

    def test_a_broker_a_leader_or_a_topic_that_is_not_back_yet_is_waited_for(self):
        topic_error, leader = KAFKA.rd_kafka_mock_topic_set_error, KAFKA.rd_kafka_mock_partition_set_leader
        outages = [
            ((KAFKA.rd_kafka_mock_broker_set_down, 1), (KAFKA.rd_kafka_mock_broker_set_up, 1)),
            ((leader, b"in", 1, -1), (leader, b"in", 1, 1)),
            ((topic_error, b"in", RETRIABLE["UNKNOWN_TOPIC_OR_PARTITION"]), (topic_error, b"in", 0)),
        ]
        # The mock lists partitions beside this error, on which librdkafka 2.8 itself crashes.
        if KAFKA.rd_kafka_version() < 0x0201_0000:
            outages.append(((topic_error, b"in", RETRIABLE["LEADER_NOT_AVAILABLE"]), (topic_error, b"in", 0)))

        # A stopped broker binds its port again, which fails while a starting child process holds the old socket.
        all_begun = threading.Barrier(len(outages), timeout=60)

        def attempt(outage):
            (begin, *how), (end, *back) = outage
            with Cluster({"in": VALUES}) as cluster:
                begin(cluster.mock, *how)
                all_begun.wait()
                repair = threading.Timer(1, end, (cluster.mock, *back))
                repair.start()
                result = self.against(cluster)
                repair.join()
                return result

        with ThreadPoolExecutor(len(outages)) as pool:
            for _, printed in pool.map(attempt, outages):
                self.assertIn("40 records: 1 lost, 0 duplicated", printed)

    def test_retries_end_at_the_timeout_and_other_errors_are_not_retried(self):
        cases = (
            (OFFSET_FETCH, RETRIABLE["NOT_COORDINATOR"], 1000, "Not coordinator"),
            (LIST_OFFSETS, RETRIABLE["NOT_LEADER_OR_FOLLOWER"], 1000, "retried until --kafka-timeout"),
            (FETCH, RETRIABLE["REQUEST_TIMED_OUT"], 1000, "retried until --kafka-timeout"),
            (OFFSET_FETCH, GROUP_AUTHORIZATION_FAILED, 1, "Group authorization failed"),
        )
        for request, error, times, message in cases:
            with self.subTest(message), Cluster({"in": VALUES}) as cluster:
                cluster.commit("g", "in", {0: 20, 1: 20})
                cluster.fail(request, error, times)
                status, printed = self.against(cluster, "--group", "g", "--kafka-timeout", "1s")
                self.assertEqual(status, 2, printed)
                self.assertIn(message, printed)


ADDRESS = {"type": "record", "name": "Address", "namespace": "shop", "fields": [{"name": "city", "type": "string"}]}
ORDER = {
    "type": "record",
    "name": "Order",
    "namespace": "shop",
    "fields": [
        {"name": "id", "type": ["null", "long"]},
        {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
        {"name": "state", "type": {"type": "enum", "name": "State", "symbols": ["NEW", "PAID"]}},
        {"name": "tags", "type": {"type": "array", "items": "string"}},
        {"name": "rates", "type": {"type": "map", "values": "float"}},
        {"name": "address", "type": ["null", ADDRESS]},
    ],
}
ORDERS = [
    {
        "id": i,
        "price": (i - 500) / 100,
        "state": "PAID",
        "tags": ["é"],
        "rates": {"a": 0.1},
        "address": {"city": "Köln"},
    }
    for i in range(0, 1000, 97)
]


def order(i, schema_id=7, state=1):
    price = avro_bytes((i - 500).to_bytes(2, "big", signed=True))
    tags = avro_long(1) + avro_bytes("é".encode()) + avro_long(0)
    rates = avro_long(1) + avro_bytes(b"a") + struct.pack("<f", 0.1) + avro_long(0)
    address = avro_long(1) + avro_bytes("Köln".encode())
    return framed(schema_id, avro_long(1) + avro_long(i) + price + avro_long(state) + tags + rates + address)


class Avro(VerifyCase):
    def setUp(self):
        super().setUp()
        self.write("order.avsc", json.dumps(ORDER))
        self.write("expected", lines(ORDERS))

    def check(self, values, *options, status, **more):
        self.write("out", binary_kcat([Record(0, i, START, None, value) for i, value in enumerate(values)]))
        return self.verify("--expected", "expected", "--output", "out", "--key", "id", *options, status=status, **more)

    def registry(self, responses):
        """Serves `responses` by path on loopback, to the user ada. The first request gets status 503."""
        requests = []

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                requests.append(self.path)
                allowed = self.headers["Authorization"] == "Basic YWRhOmh1bnRlcjI="
                self.send_response(
                    503 if len(requests) == 1 else 401 if not allowed else 200 if self.path in responses else 404
                )
                self.end_headers()
                self.wfile.write(json.dumps(responses.get(self.path, {"error_code": 40403})).encode())

            def log_message(self, *_):
                pass

        server = self.enterContext(HTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        self.addCleanup(server.shutdown)
        return f"127.0.0.1:{server.server_port}"

    def test_a_topic_is_decoded_with_a_schema_file(self):
        values = [order(row["id"]) for row in ORDERS]
        cluster = self.enterContext(Cluster({"right": values, "wrong": [order(0, state=0), *values[2:]]}))
        options = "--expected", "expected", "--key", "id", "--avro-schema", "output=order.avsc"
        self.verify(*options, "--output", f"{cluster.url}/right", status=0)
        found = self.verify(*options, "--output", f"{cluster.url}/wrong", status=1)["found"]
        self.assertEqual(found, {"lost": 1, "different": 1})

    def test_a_value_that_does_not_fit_is_refused_and_never_crashes(self):
        right = order(97)
        for value in (
            right[:-1],
            right + b"\0",
            order(97, state=9),
            framed(7, b"\0\x01"),
            framed(7, b"\0" + b"\xfe" * 9),
        ):
            self.check([value], "--avro-schema", "order.avsc", status=2)
            self.assertIn("does not fit the Avro schema", self.printed)
        self.check([right], status=2)
        self.assertIn("--schema-registry or --avro-schema", self.printed)
        self.write("out", rpk([Record(0, 0, START, None, right.decode(errors="replace"))]))
        self.verify("--expected", "expected", "--output", "out", "--avro-schema", "order.avsc", status=2)
        self.assertIn("does not keep the bytes", self.printed)

    def test_one_schema_for_two_ids_is_a_guess(self):
        values = [order(row["id"], 7 + row["id"] % 2) for row in ORDERS]
        self.check(values, "--avro-schema", "order.avsc", status=6)
        self.check(values, "--avro-schema", "7=order.avsc", "--avro-schema", "8=order.avsc", status=0)

    def test_a_registry_gives_each_id_its_schema_and_its_password_stays_secret(self):
        referring = {**ORDER, "fields": [*ORDER["fields"][:-1], {"name": "address", "type": ["null", "shop.Address"]}]}
        references = [{"name": "shop.Address", "subject": "shop/address", "version": 2}]
        host = self.registry(
            {
                "/schemas/ids/7": {"schema": json.dumps(ORDER)},
                "/schemas/ids/8": {"schema": json.dumps(referring), "references": references},
                "/subjects/shop%2Faddress/versions/2": {"schema": json.dumps(ADDRESS)},
                "/schemas/ids/9": {"schema": "syntax", "schemaType": "PROTOBUF"},
            }
        )
        cases = (
            ([order(row["id"], 7 + row["id"] % 2) for row in ORDERS], "ada", 0, "Avro"),
            ([order(0)], "bo", 2, "access denied"),
            ([order(0, 9)], "ada", 2, "the format is not recognised"),
            ([order(0, 10)], "ada", 2, "schema id 10, which is not known"),
        )
        for values, user, status, message in cases:
            url = f"http://{user}:hunter2@{host}/"
            self.check(values, "--schema-registry", url, status=status, env={**os.environ, "no_proxy": "127.0.0.1"})
            self.assertIn(message, self.printed)
            self.assertNotIn("hunter2", self.printed + str(self.results()))


if __name__ == "__main__":
    unittest.main(argv=[sys.argv[0], *sys.argv[3:]])
