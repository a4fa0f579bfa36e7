"""Translates the `engine` section of a scenario into Flink's configuration. Other options keep Flink's defaults."""
import re

from real_engine import EngineError

OPTIONS = {
    "checkpoint.interval": "execution.checkpointing.interval",
    "checkpoint.timeout": "execution.checkpointing.timeout",
    "checkpoint.min_pause": "execution.checkpointing.min-pause",
    "checkpoint.tolerable_failures": "execution.checkpointing.tolerable-failed-checkpoints",
    "heartbeat.interval": "heartbeat.interval",
    "heartbeat.timeout": "heartbeat.timeout",
    "heartbeat.rpc_failures": "heartbeat.rpc-failure-threshold",
    "restart.initial": "restart-strategy.exponential-delay.initial-backoff",
    "restart.multiplier_percent": "restart-strategy.exponential-delay.backoff-multiplier",
    "restart.max": "restart-strategy.exponential-delay.max-backoff",
    "restart.jitter": "restart-strategy.exponential-delay.jitter-factor",
    "restart.reset_after": "restart-strategy.exponential-delay.reset-backoff-threshold",
    "slots.startup_time": "resourcemanager.standalone.start-up-time",
    "slots.request_timeout": "slot.request.timeout",
}
FIXED_DELAY_OPTIONS = {
    "restart.strategy": "restart-strategy.type",
    "restart.initial": "restart-strategy.fixed-delay.delay",
    "restart.attempts": "restart-strategy.fixed-delay.attempts",
}
SIMULATION_ONLY = {"profile", "startup", "weight", "costs"}


def number(text):
    """400us, 10s, 2min in seconds; 4k/s a second; 10% as a share."""
    value, unit = re.fullmatch(r"([\d.]+)(\D*)", str(text)).groups()
    return float(value) * {"": 1, "k": 1e3, "k/s": 1e3, "/s": 1, "%": 0.01, "ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1,
                           "min": 60, "h": 3600}[unit]


def flink_settings(engine):
    fixed_delay = engine.get("restart", {}).get("strategy") == "fixed"
    options = OPTIONS | FIXED_DELAY_OPTIONS if fixed_delay else OPTIONS
    # Without an explicit type, Flink ignores the options of its default strategy.
    settings = {"restart-strategy.type": "exponential-delay"} if "restart" in engine else {}
    for part, values in engine.items():
        if part in SIMULATION_ONLY:
            continue
        if not isinstance(values, dict):
            raise EngineError(f"engine.{part} cannot be set in a real Flink")
        for key, value in values.items():
            if f"{part}.{key}" not in options:
                raise EngineError(f"engine.{part}.{key} cannot be set in a real Flink")
            if key == "jitter":
                value = number(value)
            elif key == "multiplier_percent":
                value = max(number(value) / 100, 1.001)  # Flink refuses 1
            settings[options[f"{part}.{key}"]] = "fixed-delay" if key == "strategy" else value
    return settings
