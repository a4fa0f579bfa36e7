"""Copies orders to payments with Quix Streams, and counts each customer's orders in a state store.

Claim: exactly once, for the output and the state.
https://quix.io/docs/quix-streams/configuration.html#processing-guarantees

The framework handles rebalances and signals, and an error ends the process.
A session timeout of 6 s, a transaction timeout of 10 s and a commit every second keep test runs short.
"""

import os

from quixstreams import Application, State  # type: ignore[import-not-found]

app = Application(
    broker_address=os.environ["KAFKA_BOOTSTRAP_SERVERS"],
    consumer_group="payments",
    auto_offset_reset="earliest",
    processing_guarantee="exactly-once",
    commit_interval=1,
    state_dir=os.path.join(os.environ["WAVETANK_DATA"], "state"),
    consumer_extra_config={"session.timeout.ms": 6000, "heartbeat.interval.ms": 1000},
    producer_extra_config={"transaction.timeout.ms": 10_000},
)


def pay(order: object, state: State) -> dict[str, object]:
    count = state.get("count", 0) + 1  # each key has its own state
    state.set("count", count)
    return {"count": count, "order": order}


app.dataframe(app.topic("orders")).apply(pay, stateful=True).to_topic(app.topic("payments"))
app.run()
