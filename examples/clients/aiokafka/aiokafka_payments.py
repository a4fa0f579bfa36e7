"""Copies orders to payments with aiokafka.

Claim: exactly once, with the transactional producer.
https://aiokafka.readthedocs.io/en/stable/examples/transaction_example.html
https://aiokafka.readthedocs.io/en/stable/producer.html#transactional-producer

The documentation derives the transactional id from the shard, which is the input partition here. An id for each
process would not fence a previous owner, because aiokafka commits offsets without the group's generation.

A session timeout of 6 s and a transaction timeout of 10 s keep test runs short.
"""

import asyncio
import os
import signal

from aiokafka import (  # type: ignore[import-not-found]
    AIOKafkaConsumer,
    AIOKafkaProducer,
    ConsumerRebalanceListener,
    ConsumerRecord,
    TopicPartition,
)

BROKERS = os.environ["KAFKA_BOOTSTRAP_SERVERS"].split(",")
GROUP = "payments"


class Payer(ConsumerRebalanceListener):  # type: ignore[misc]
    def __init__(self, consumer: AIOKafkaConsumer) -> None:
        self.consumer = consumer
        self.producers: dict[TopicPartition, AIOKafkaProducer] = {}
        self.first_offsets: dict[TopicPartition, int] = {}
        self.busy = asyncio.Lock()  # makes a rebalance wait for the transactions

    async def pay_next_orders(self) -> None:
        """Runs a transaction for each partition. An error aborts it and ends the process."""
        polled = await self.consumer.getmany(timeout_ms=500)
        async with self.busy:
            for partition, orders in polled.items():
                if partition not in self.producers:
                    await self.take_over(partition)
                if unpaid := [order for order in orders if order.offset >= self.first_offsets[partition]]:
                    await self.pay(partition, unpaid)

    async def take_over(self, partition: TopicPartition) -> None:
        """The previous owner can commit until start() fences it, so the committed offset is read again afterwards."""
        self.producers[partition] = AIOKafkaProducer(
            bootstrap_servers=BROKERS,
            transactional_id=f"payments-{partition.topic}-{partition.partition}",
            transaction_timeout_ms=10_000,
        )
        await self.producers[partition].start()
        self.first_offsets[partition] = await self.consumer.committed(partition) or 0

    async def pay(self, partition: TopicPartition, orders: list[ConsumerRecord]) -> None:
        producer = self.producers[partition]
        async with producer.transaction():
            for order in orders:
                await producer.send("payments", order.value, order.key)
            await producer.send_offsets_to_transaction({partition: orders[-1].offset + 1}, GROUP)

    async def stop_producers(self) -> None:
        async with self.busy:
            producers, self.producers = self.producers, {}
            await asyncio.gather(*(producer.stop() for producer in producers.values()))

    async def on_partitions_revoked(self, revoked: set[TopicPartition]) -> None:
        await self.stop_producers()

    async def on_partitions_assigned(self, assigned: set[TopicPartition]) -> None:
        """Leaves take_over to the main loop, because the consumer only logs a listener's errors."""


async def main() -> None:
    stopping = asyncio.Event()
    for number in signal.SIGINT, signal.SIGTERM:
        asyncio.get_running_loop().add_signal_handler(number, stopping.set)
    consumer = AIOKafkaConsumer(
        bootstrap_servers=BROKERS,
        group_id=GROUP,
        enable_auto_commit=False,
        auto_offset_reset="earliest",
        isolation_level="read_committed",
        session_timeout_ms=6000,
        heartbeat_interval_ms=1000,
    )
    payer = Payer(consumer)
    consumer.subscribe(["orders"], listener=payer)
    async with consumer:
        try:
            while not stopping.is_set():
                await payer.pay_next_orders()
        finally:
            await payer.stop_producers()


asyncio.run(main())
