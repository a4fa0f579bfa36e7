"""Copies orders to payments with Faust (faust-streaming), and counts each customer's orders in a table.

Claim: exactly once. The release that added the setting calls it experimental, and promises consistent tables.
https://faust-streaming.github.io/faust/userguide/settings.html#processing-guarantee
https://github.com/faust-streaming/faust/blob/master/docs/history/changelog-1.5.rst

The framework handles errors, rebalances and signals. The table is kept in memory and restored from its changelog.
A session timeout of 6 s and a commit every second keep test runs short. The transaction timeout of 60 s has no setting.
"""

import os

import faust  # type: ignore[import-not-found]

brokers = os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")
app = faust.App(
    "payments",
    broker=["kafka://" + broker for broker in brokers],
    processing_guarantee="exactly_once",
    datadir=os.environ["WAVETANK_DATA"],
    broker_commit_interval=1,
    broker_session_timeout=6,
    broker_heartbeat_interval=1,
    topic_partitions=4,  # a table's changelog needs as many as its input
    topic_replication_factor=min(len(brokers), 3),
    topic_disable_leader=True,  # no task runs on a leader
)
orders = app.topic("orders", key_type=str, key_serializer="raw", value_serializer="json")
payments = app.topic("payments", key_type=str, key_serializer="raw", value_serializer="json")
counts = app.Table("counts", default=int)


@app.agent(orders)  # type: ignore[untyped-decorator]
async def pay(stream: faust.StreamT) -> None:
    async for customer, order in stream.items():
        counts[customer] += 1
        await payments.send(key=customer, value={"count": counts[customer], "order": order})


if __name__ == "__main__":
    app.main()
