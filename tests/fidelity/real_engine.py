"""Starts a real Flink and Kafka as plain processes, for tests of `verify` that need their own listeners and jobs.

    with Engine(classes, logs, workers=3, slots=2, settings={"heartbeat.timeout": "5s"}) as engine:
        engine.java("job", "CopyJob", {"brokers": engine.brokers, …}).wait()
        engine.workers["worker-1"].kill()

`classes` is what Maven made of real/. Nothing but the logs is left behind, however the block ends.
"""
import json
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time
import urllib.request

# Flink's own for Java 17, as its config.yaml has them.
OPENED = ["java.net", "java.io", "java.nio", "sun.nio.ch", "java.lang", "java.lang.reflect", "java.text", "java.time",
          "java.util", "java.util.concurrent", "java.util.concurrent.atomic", "java.util.concurrent.locks"]
# What Flink's start scripts would work out from the machine.
MEMORY = {"taskmanager.cpu.cores": 2, "taskmanager.memory.task.heap.size": "256m",
          "taskmanager.memory.framework.heap.size": "128m", "taskmanager.memory.framework.off-heap.size": "128m",
          "taskmanager.memory.task.off-heap.size": "0b", "taskmanager.memory.network.min": "64m",
          "taskmanager.memory.network.max": "64m", "taskmanager.memory.managed.size": "32m",
          "taskmanager.memory.jvm-metaspace.size": "256m", "taskmanager.memory.jvm-overhead.min": "192m",
          "taskmanager.memory.jvm-overhead.max": "192m"}
STARTS_WITHIN_S = 180
QUICK_START = ("-XX:TieredStopAtLevel=1",)


class EngineError(Exception):
    """What a user should read, in one line."""


class Process:
    """A Java process whose output goes to a log."""

    def __init__(self, name, command, log):
        self.name, self.command, self.log = name, command, log
        self.start()

    def start(self):
        with open(self.log, "a") as log:
            # With its parent it dies, too, even if that had no time to say so.
            self.running = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *self.command],
                                            stdout=log, stderr=log, stdin=subprocess.DEVNULL)

    def check(self):
        if self.running.poll() is not None:
            raise EngineError(f"{self.name} has ended with exit code {self.running.returncode}; its log: {self.log}")

    def wait(self, seconds=STARTS_WITHIN_S):
        try:
            if self.running.wait(seconds):
                self.check()
        except subprocess.TimeoutExpired:
            raise EngineError(f"{self.name} takes longer than {seconds} s; its log: {self.log}") from None

    def kill(self):
        self.running.kill()
        self.running.wait()


class Engine:
    def __init__(self, classes, logs, workers, slots, settings, kafka_settings=""):
        self.classes, self.logs = pathlib.Path(classes).resolve(), pathlib.Path(logs).resolve()
        self.count, self.slots, self.settings = workers, slots, settings
        self.kafka_settings = kafka_settings  # lines that override the broker's; {listeners} stands for its own
        self.processes, self.workers = {}, {}

    def __enter__(self):
        if not shutil.which("java"):
            raise EngineError("there is no java; install a Java runtime, 17 or later")
        shutil.rmtree(self.logs, ignore_errors=True)
        self.logs.mkdir(parents=True)
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="wavetank-real-"))
        try:
            self.start_kafka()
            self.start_flink()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for process in reversed(self.processes.values()):
            process.kill()
        shutil.rmtree(self.folder, ignore_errors=True)

    def java(self, name, main, properties=None, arguments=(), options=QUICK_START):
        """Starts a class. Java takes less trouble than usual to make it fast, which leaves the cores to Flink."""
        command = [*java_command(self.classes, main, properties or {}, options), *map(str, arguments)]
        process = Process(name, command, self.logs / f"{name}.log")
        self.processes[name] = process
        return process

    def start_kafka(self):
        port, controller = free_ports(2)
        self.brokers = f"localhost:{port}"
        settings = self.folder / "kafka.properties"
        listeners = f"PLAINTEXT://localhost:{port},CONTROLLER://localhost:{controller}"
        settings.write_text(f"""
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@localhost:{controller}
controller.listener.names=CONTROLLER
listeners={listeners}
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
log.dirs={self.folder}/kafka
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
""" + self.kafka_settings.replace("{listeners}", listeners))
        self.java("kafka-format", "kafka.tools.StorageTool",
                  arguments=["format", "-t", "AAAAAAAAAAAAAAAAAAAAAQ", "-c", settings]).wait()
        kafka = self.java("kafka", "kafka.Kafka", arguments=[settings])
        until(lambda: answers(port), kafka)

    def start_flink(self):
        rest, rpc = free_ports(2)
        self.rest = rest
        everywhere = {"jobmanager.rpc.address": "localhost", "jobmanager.rpc.port": rpc, "rest.address": "localhost",
                      "rest.port": rest, "rest.bind-address": "localhost", "taskmanager.host": "localhost",
                      "jobmanager.bind-host": "localhost", "taskmanager.bind-host": "localhost",
                      "taskmanager.numberOfTaskSlots": self.slots, "io.tmp.dirs": self.folder / "tmp",
                      "execution.checkpointing.dir": f"file://{self.folder}/checkpoints",
                      "web.refresh-interval": "200ms", **MEMORY, **self.settings}
        (self.folder / "config.yaml").write_text("".join(f"{key}: {value}\n" for key, value in everywhere.items()))
        package = "org.apache.flink.runtime"
        manager = self.java("jobmanager", f"{package}.entrypoint.StandaloneSessionClusterEntrypoint",
                            arguments=["--configDir", self.folder], options=())
        for number in range(1, self.count + 1):
            name = f"worker-{number}"
            self.workers[name] = self.java(
                name, f"{package}.taskexecutor.TaskManagerRunner", options=(),
                arguments=["--configDir", self.folder, "-D", f"taskmanager.resource-id={name}"])
        until(lambda: self.registered() == self.count, manager, *self.workers.values())

    def registered(self):
        """How many workers the JobManager knows; None while it is still starting."""
        try:
            return len(self.get("/taskmanagers")["taskmanagers"])
        except OSError:
            return None

    def get(self, path):
        """An answer of the JobManager."""
        with urllib.request.urlopen(f"http://localhost:{self.rest}{path}", timeout=30) as answer:
            return json.load(answer)


def java_command(classes, main, properties, options=()):
    """Runs a class from Maven's output with these system properties."""
    classes = pathlib.Path(classes).resolve()
    return ["java", "-Xmx512m", "-XX:+UseSerialGC", *options,
            *(f"--add-opens=java.base/{package}=ALL-UNNAMED" for package in OPENED),
            *(f"-D{key}={value}" for key, value in properties.items()),
            "-cp", f"{classes}/classes:{classes}/dependency/*", main]


def until(reached, *processes, seconds=STARTS_WITHIN_S):
    """Waits for that, and fails as soon as one of the processes has ended."""
    end = time.monotonic() + seconds
    while True:
        for process in processes:
            process.check()
        if reached():
            return
        if time.monotonic() > end:
            raise EngineError(f"{processes[0].name} is not ready after {seconds} s; its log: {processes[0].log}")
        time.sleep(0.1)


def answers(port):
    with socket.socket() as probe:
        return probe.connect_ex(("localhost", port)) == 0


def free_ports(count):
    """Ports that nobody has now. All are held until all are found, or the same one would come twice."""
    held = [socket.create_server(("localhost", 0)) for _ in range(count)]
    ports = [server.getsockname()[1] for server in held]
    for server in held:
        server.close()
    return ports
