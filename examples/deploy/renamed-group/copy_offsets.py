"""Gives a new consumer group the offsets of an old one. Usage: copy_offsets.py TOPIC OLD_GROUP NEW_GROUP"""

import os
import sys

from confluent_kafka import Consumer, TopicPartition  # type: ignore[import-not-found]

topic = sys.argv[1]
old, new = (Consumer({"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"], "group.id": group})
            for group in sys.argv[2:4])
partitions = [TopicPartition(topic, number) for number in old.list_topics(topic).topics[topic].partitions]
if offsets := [each for each in old.committed(partitions) if each.offset >= 0]:
    new.commit(offsets=offsets, asynchronous=False)
old.close()
new.close()
