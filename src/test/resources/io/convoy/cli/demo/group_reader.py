"""Prints the values of a topic as a member of a group, until standard input ends.

After LIMIT records, half from each of two partitions, it stays in the group without reading, so that it lags.
With a negative LIMIT, it crashes at its first record.
"""

import os
import select
import sys

from confluent_kafka import Consumer

servers, group, topic, limit = sys.argv[1:]
consumer = Consumer(
    {
        "bootstrap.servers": servers,
        "group.id": group,
        "auto.offset.reset": "earliest",
        "enable.auto.offset.store": False,
        "max.poll.interval.ms": 1_800_000,
    }
)
consumer.subscribe([topic])
remaining = [int(limit) // 2] * 2
while not select.select([sys.stdin], [], [], 0 if any(remaining) else None)[0]:
    for message in consumer.consume(500, 0.2):
        if message.error():
            print(message.error(), file=sys.stderr)
        elif int(limit) < 0:
            os._exit(os.EX_SOFTWARE)
        elif remaining[message.partition()]:
            print(message.value().decode())
            consumer.store_offsets(message)
            remaining[message.partition()] -= 1
    sys.stdout.flush()
consumer.close()
