"""Generates fault plans for the examples from a seed. Each kind of plan goes to two of the three examples."""
import random
from typing import NamedTuple

PLANS_EACH = 8


class Protocol(NamedTuple):
    """An example's message types, and how many of a type are sent in about ten seconds."""
    requests: tuple[str, ...]
    replies: tuple[str, ...]
    count: int


REQUESTS = ("producer.produce", "group.commit-offsets", "transaction.end")
REPLIES = ("producer.produced", "group.offsets-committed", "transaction.ended")
PROTOCOLS = {"consumer": Protocol(REQUESTS, REPLIES, 100), "kafka-streams": Protocol(REQUESTS, REPLIES, 30),
             "flink": Protocol(("log.end-transaction",), ("log.transaction-ended",), 8)}


def candidates(draw: random.Random, protocol: Protocol) -> list[tuple[str, dict]]:
    """One fault of each kind, with its description."""
    worker, at = f"worker-{draw.randint(1, 2)}", f"{draw.randint(10_000, 14_000)}ms"
    down, lasts, delay = f"{draw.randint(2, 5)}s", f"{draw.randint(3, 12)}s", f"{draw.randint(1, 3)}s"
    request, reply = draw.choice(protocol.requests), draw.choice(protocol.replies)
    nth, bandwidth = draw.randint(protocol.count, protocol.count * 3 // 2), f"{draw.choice((8, 16, 32))}kbit/s"
    restart, period = {"at": at, "restart_after": down}, {"at": at, "for": lasts}
    here = {"kill": "here", "restart_after": down}
    return [
        (f"kill, {down}", {"kill": worker, **restart}),
        (f"stop, {down}", {"stop": {"nodes": worker, "grace": "1s"}, **restart}),
        (f"replace, {down}", {"replace": worker, **restart}),
        (f"kill broker, {down}", {"kill": "broker-1", **restart}),
        (f"pause, {lasts}", {"pause": worker, **period}),
        (f"partition, {lasts}", {"partition": worker, **period}),
        (f"{bandwidth}, {lasts}", {"limit_bandwidth": {"link": f"{worker} <-> broker-1", "to": bandwidth}, **period}),
        ("rolling deploy", {"at": at, "rolling_deploy": {"nodes": "workers", "grace": "1s", "between": lasts}}),
        (f"kill at {request}", {"on": {"message": request, "by": "workers", "nth": nth}, **here}),
        (f"kill at {reply}", {"on": {"message": reply, "to": "workers", "nth": nth}, **here}),
        (f"delay {request}", {"delay": {"link": worker, "type": request, "add": delay}, **period}),
        (f"drop {reply}", {"drop": {"link": worker, "type": reply, "first": 1}, **period}),
    ]


def generate(seed: int) -> dict[str, list[tuple[str, dict]]]:
    """The plans of each example. Kinds are dealt in turn from one shuffled list."""
    draw = random.Random(seed)
    kinds = list(range(len(candidates(draw, PROTOCOLS["consumer"]))))
    draw.shuffle(kinds)
    dealt = iter(kinds * 2)
    return {example: [candidates(draw, protocol)[next(dealt)] for _ in range(PLANS_EACH)]
            for example, protocol in PROTOCOLS.items()}
