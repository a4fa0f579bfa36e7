#!/usr/bin/env python3
"""The law that the proxy is invisible. Usage: invisible_proxy_test.py PROGRAM [--seed N] [--rounds N] [FAULT…].

Drawn pairs of clients and servers run under each fault of a node or a link: directly on Linux, through the proxy in
wall time, and in virtual time. Each end must see the same data, end, reset, timeout or silence in all three.
`./dev real --proxy` runs it, and `./dev real --short` one round of it.
"""

import argparse
import contextlib
import json
import os
import random
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ENDS = [os.path.realpath("/usr/bin/python3"), "-IS", str(Path(__file__).resolve().with_name("tcp_pairs.py"))]
PAIRS_PER_ROUND = 60
START, LENGTH = 1.5, 4
FIRST_TICK = 1  # which is time 0 for the ends
# A busy machine can change the order of two timers, so a pair that differs runs again.
ATTEMPTS = 4
NODES = {"client": "worker-1", "server": "server-1"}
ADDRESSES = {"client": "10.9.1.2", "server": "10.9.2.2"}
FAULTS = [(kind, side) for kind in ("kill", "stop", "pause", "power_off", "one-way") for side in NODES] + [
    (kind, "client") for kind in ("partition", "reset_connections", "limit_bandwidth")]


def other(side):
    return "server" if side == "client" else "client"


def draw_pairs(seed):
    draw = random.Random(seed)

    def end():
        return {"does": draw.choice(["read", "write", "both", "idle", "half-closed", "late"]),
                "keepalive": draw.choice([0, 0, 1, 7]), "timeout": draw.choice(["none", "none", "read", "send"])}

    return [{"client": end(), "server": end(), "host": draw.choice(["server", "localhost"]),
             "connects": draw.choice(["before"] * 8 + ["during", "after"])} for _ in range(PAIRS_PER_ROUND)]


def outcomes_in(folder):
    return {(side, int(number)): outcome for side in NODES if (folder / f"{side}.json").exists()
            for number, outcome in json.loads((folder / f"{side}.json").read_text()).items()}


def shell(script):
    subprocess.run(["sh", "-ec", "PATH=$PATH:/usr/sbin\n" + script], check=True, stdout=subprocess.DEVNULL)


class Machine:
    """A network namespace behind the router, which is the namespace of this process."""

    def __init__(self, side, folder):
        self.side, self.folder = side, folder
        self.boot()

    def boot(self):
        self.holder = subprocess.Popen(["unshare", "-n", "sh", "-c", "echo; exec sleep 60"], stdout=subprocess.PIPE)
        self.holder.stdout.readline()
        own, router = ADDRESSES[self.side], ADDRESSES[self.side][:-1] + "1"
        self.enter = ["nsenter", "-t", str(self.holder.pid), "-n"]
        shell(f"""ip link add {self.side} type veth peer name eth0 netns {self.holder.pid}
                  ip address add {router}/24 dev {self.side}; ip link set {self.side} up
                  {' '.join(self.enter)} sh -ec 'ip address add {own}/24 dev eth0; ip link set eth0 up
                                                 ip route add default via {router}'""")
        self.start()

    def start(self):
        self.process = subprocess.Popen([*self.enter, *ENDS, self.side, self.folder, self.folder / "pairs.json"],
                                        env={**os.environ, "SERVER": ADDRESSES["server"]}, stdout=subprocess.PIPE)
        self.process.stdout.readline()

    def power_off(self):
        shell(f"ip link delete {self.side}")
        self.process.kill()
        self.holder.kill()


@contextlib.contextmanager
def cut(*senders):
    rules = [f"from {ADDRESSES[side]} to {ADDRESSES[other(side)]} blackhole" for side in senders]
    shell("\n".join(f"ip rule add {rule}" for rule in rules))
    yield
    shell("\n".join(f"ip rule delete {rule}" for rule in rules))


@contextlib.contextmanager
def fault_on_linux(kind, machine):
    if kind in ("kill", "stop", "pause"):
        machine.process.send_signal({"kill": signal.SIGKILL, "stop": signal.SIGTERM, "pause": signal.SIGSTOP}[kind])
        yield
        if kind == "pause":
            machine.process.send_signal(signal.SIGCONT)
        else:
            machine.start()
    elif kind == "power_off":
        with cut(*NODES):
            machine.power_off()
            yield
            machine.boot()
    elif kind in ("partition", "one-way"):
        with cut(*(NODES if kind == "partition" else [machine.side])):
            yield
    elif kind == "reset_connections":
        shell(f"{' '.join(machine.enter)} ss --tcp --numeric --kill")
        yield
    else:
        shell("\n".join(f"tc qdisc add dev {side} root tbf rate 1mbit burst 4k latency 1s" for side in NODES))
        yield
        shell("\n".join(f"tc qdisc delete dev {side} root" for side in NODES))


def sleep_until(moment):
    remaining = moment - time.time()
    if remaining < 0:
        sys.exit(os.EX_TEMPFAIL)
    time.sleep(remaining)


def control(kind, side, folder):
    """Runs as process 1 of private namespaces, so its machines end with it. It uses nothing of Wavetank."""
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")
    Path("/proc/sys/net/ipv4/conf/all/rp_filter").write_text("0")
    Path("/proc/sys/net/ipv4/conf/default/rp_filter").write_text("0")
    machines = {each: Machine(each, folder) for each in ("server", "client")}
    began = time.time()
    (folder / "go").write_text(str(began))
    time.sleep(START)
    with fault_on_linux(kind, machines[side]):
        sleep_until(began + START + LENGTH)
    sleep_until(began + 11)


def on_linux(_program, fault, folder):
    """The kernel can take seconds to change a network. A control that has missed its schedule is repeated."""
    for _ in range(ATTEMPTS):
        done = subprocess.run(["unshare", "-Urnpf", "--mount-proc", sys.executable, __file__, "--control", *fault,
                               folder], check=False)
        if done.returncode != os.EX_TEMPFAIL:
            break
        for file in folder.iterdir():
            if file.name != "pairs.json":
                file.unlink()
    done.check_returncode()
    return outcomes_in(folder)


def planned_fault(kind, side, is_virtual):
    node, lasting = NODES[side], f"{LENGTH}s"
    if kind in ("kill", "stop", "power_off"):
        return {"replace" if kind == "power_off" and not is_virtual else kind: node, "restart_after": lasting}
    if kind in ("partition", "one-way"):
        direction = "both" if kind == "partition" else "forward"
        return {"partition": {"groups": [node, NODES[other(side)]], "direction": direction}, "for": lasting}
    if kind == "limit_bandwidth":
        return {kind: {"link": "worker-1 <-> server-1", "to": "1Mbit/s"}, "for": lasting}
    return {kind: node, "for": lasting} if kind == "pause" else {kind: node}


def in_wavetank(program, fault, folder, mode):
    def command(side):
        return {"command": [*ENDS, side, "${WAVETANK_SHARED}/remote", "pairs.json"], "ready": "ready"}

    (folder / "ticks.jsonl").write_text("".join(f'{{"id":"tick-{n}"}}\n' for n in range(12)))
    tick = "cd $WAVETANK_SHARED/remote; [ -e go ] || date +%s.%N >go; { cat; echo; } >>ticks.jsonl"
    (folder / "pairs.yaml").write_text(json.dumps({
        "version": 1, "name": "pairs", "system": "application", "kafka": {"enabled": False}, "settle": "200ms",
        "services": {"server": {**command("server"), "port": 7000}}, "workers": command("client"),
        "inputs": {"ticks": {"file": "ticks.jsonl", "rate": "1/s", "command": ["sh", "-c", tick]}},
        "outputs": {"ticks": {"file": "remote/ticks.jsonl", "format": "jsonl"}},
        "faults": [{"at": f"{FIRST_TICK + START}s", **planned_fault(*fault, mode == "--deterministic")}]}))
    done = subprocess.run([program, "test", "pairs.yaml", mode, "-j3", "--keep", "kept", "--failures", ""], cwd=folder,
                          text=True, capture_output=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return outcomes_in(folder / "kept/pairs-1/shared/remote")


WORLDS = {"Linux": on_linux,
          "wall time": lambda *run: in_wavetank(*run, "--wall-time"),
          "virtual time": lambda *run: in_wavetank(*run, "--deterministic")}


def check(program, fault, pairs):
    """Returns the outcomes that Linux has shown, and a line for each end whose outcome it has never shown."""
    seen = {world: [] for world in WORLDS}

    def run(world):
        with tempfile.TemporaryDirectory() as folder:
            (Path(folder) / "pairs.json").write_text(json.dumps(pairs))
            seen[world].append(WORLDS[world](program, fault, Path(folder)))

    def outcomes(world, end):
        return {each.get(end, "no connection") for each in seen[world]}

    differing = list(WORLDS)
    for _ in range(ATTEMPTS):
        with ThreadPoolExecutor() as pool:
            list(pool.map(run, {"Linux", *differing}))
        ends = sorted({end for runs in seen.values() for each in runs for end in each})
        differences = [(world, end) for world in WORLDS for end in ends
                       if not outcomes(world, end) & outcomes("Linux", end)]
        differing = [world for world, _ in differences]
        if not differences:
            break
    return list(seen["Linux"][0].values()), [
        f"  the {end[0]} saw {outcomes(world, end)} in {world}, and {outcomes('Linux', end)} on Linux: {pairs[end[1]]}"
        for world, end in differences]


def main():
    if sys.argv[1] == "--control":
        return control(sys.argv[2], sys.argv[3], Path(sys.argv[4]))
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=os.path.abspath)
    parser.add_argument("faults", nargs="*", help="kinds, such as power_off (default: all)")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=1)
    options = parser.parse_intermixed_args()
    runs = [(fault, seed) for seed in range(options.seed, options.seed + options.rounds) for fault in FAULTS
            if not options.faults or fault[0] in options.faults]
    kinds, failed = set(), False
    with ThreadPoolExecutor(5) as pool:
        results = pool.map(lambda run: check(options.program, run[0], draw_pairs(run[1])), runs)
        for (fault, seed), (outcomes, differences) in zip(runs, results, strict=True):
            print(f"seed {seed}, {' of the '.join(fault)}: {len(outcomes)} ends, {len(differences)} differences",
                  *differences, sep="\n", flush=True)
            kinds.update(outcome.split(", then ")[0] for outcome in outcomes)
            failed |= bool(differences) or not outcomes
    if not options.faults:
        assert kinds == {"data", "end", "reset", "timeout", "silence"}, f"the pairs have shown only {kinds}"
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
