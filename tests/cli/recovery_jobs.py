"""Small generated jobs of every stream system and Celery, each with one fault, for the laws of recovery time."""

import random
from dataclasses import dataclass
from typing import Any

SYSTEMS = ("flink", "kafka-streams", "spark", "kafka-consumer", "storm", "barrier", "active-replicas", "celery")
PERIOD = 12  # seconds; a multiple of every generated commit, window, heartbeat and transaction sweep period
SESSION = {"session_timeout": "7s"}  # no multiple of the heartbeat interval, so the two timers do not tie
BROKERS = {"kafka": {"transaction_sweep_interval": "6s"}}

Scenario = dict[str, Any]


@dataclass
class Job:
    scenario: Scenario  # without its faults and its duration
    fault: Scenario  # without its time
    at: float
    cycle: int
    warm: bool


def system_settings(system: str, cycle: int, transactional: bool) -> Scenario:
    """Timeouts are short, so that a recovery needs little input."""
    interval = f"{cycle}s"
    if system in ("flink", "barrier"):
        restart = {"strategy": "fixed", "initial": "1s", "attempts": 100}
        heartbeat = {"interval": "1s", "timeout": "4s"}
        return {"engine": {"checkpoint": {"interval": interval}, "heartbeat": heartbeat, "restart": restart}}
    if system == "kafka-streams":
        guarantee = "exactly_once_v2" if transactional else "at_least_once"
        return {"streams": SESSION | {"commit_interval": interval, "processing_guarantee": guarantee}} | BROKERS
    if system == "spark":
        return {"spark": {"trigger": interval, "shuffle": {"partitions": 2}}}
    if system == "kafka-consumer":
        commit = {"commit": "transaction"} if transactional else {"auto_commit_interval": interval}
        return {"consumer": SESSION | commit} | BROKERS
    if system == "storm":
        return {"storm": {"message_timeout": "12s", "offset_commit_period": interval}}
    return {}


def stream_job(system: str, cycle: int, draw: random.Random) -> Scenario:
    transactional = system != "storm" and draw.random() < 0.5
    operators: list[Scenario] = [{"filter": "value >= 0"}]
    if system != "kafka-consumer":
        operators += [{"window": f"{draw.choice((2, 4))}s"}, {"running_aggregate": {}}]
    sink = {"from": "step"}
    if system in ("flink", "barrier", "spark"):
        sink["mode"] = "transactional" if transactional else "plain"
    job: Scenario = {
        "sources": {"in": {"partitions": 2}},
        "operators": {"step": {"from": "in"} | draw.choice(operators)},
        "sinks": {"out": sink},
    }
    scenario = {
        "cluster": {"workers": {"count": 3 if system == "active-replicas" else 2}, "brokers": 1},
        "job": job,
        "workload": {"rate": f"{draw.choice((5, 10))}/s", "keys": {"count": 20}},
    }
    start: Scenario = {}
    if system not in ("storm", "active-replicas"):
        start = draw.choice(({}, {"start": "warm"}, {"scale": "auto"}))
    if "scale" in start:
        job["busy"] = f"{draw.choice((15, 30))}%"
    return scenario | start | system_settings(system, cycle, transactional)


def celery_job(draw: random.Random) -> Scenario:
    return {
        "cluster": {"workers": {"count": 2, "concurrency": 2}},
        "workload": {"rate": f"{draw.choice((2, 4, 6))}/s"},
        "celery": {"acks_late": True, "task": {"duration": draw.choice(("400ms", "uniform(100ms, 700ms)"))}},
    }


def generate(number: int) -> Job:
    draw = random.Random(number)
    system = SYSTEMS[number % len(SYSTEMS)]
    cycle = draw.choice((2, 4, 6))
    scenario = celery_job(draw) if system == "celery" else stream_job(system, cycle, draw)
    length = f"{draw.choice((2, 3, 7))}s"
    fault = draw.choice(
        (
            {"kill": "worker-1", "restart_after": length},
            {"kill": "worker-1", "restart_after": length},
            {"pause": "workers", "for": length},
            {"pause": "brokers", "for": length},
        )
    )
    warm = "start" in scenario or "scale" in scenario
    at = draw.choice((0, 1.3, 2.7)) + (0 if warm else 2 * PERIOD)
    return Job(scenario | {"system": system}, fault, at, cycle, warm)
