#!/usr/bin/python3
"""librdkafka clients of the cluster "clicks".

clicks.py work BOOTSTRAP GENERATION [GROUP]   produces to "clicks" and consumes it in a group, until SIGTERM
clicks.py dump BOOTSTRAP TOPIC USER           prints every value of the topic; exits with 1 if the user may not read it
clicks.py fill BOOTSTRAP TOPIC MEBIBYTES      writes random records

With CLICKS_ROLE set to "producer" or "consumer", `work` does only that half.
"""

import itertools
import json
import os
import signal
import sys
import threading
import time

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Message, Producer, TopicPartition

TOPIC = "clicks"
GROUP = "reports"
TIMEOUT_SECONDS = 120


def login(bootstrap: str, user: str) -> dict[str, str]:
    return {
        "bootstrap.servers": bootstrap,
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": os.environ.get("CLICKS_MECHANISM", "SCRAM-SHA-512"),
        "sasl.username": user,
        "sasl.password": f"{user}-secret",
        "log_level": "0",
    }


def report(name: str, value: str) -> None:
    """Prints an event in the format of Kafka's VerifiableProducer."""
    print(json.dumps({"timestamp": time.time_ns() // 1_000_000, "name": name, "value": value}), flush=True)


def report_delivery(error: KafkaError | None, message: Message) -> None:
    if error:
        report("producer_send_error", str(error))
    else:
        report("producer_send_success", message.value().decode())


def work(bootstrap: str, generation: str, group: str = GROUP) -> None:
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    producer = Producer(login(bootstrap, "web") | {"enable.idempotence": True})
    consumer = Consumer(login(bootstrap, "web") | {"group.id": group, "auto.offset.reset": "earliest"})
    role = os.environ.get("CLICKS_ROLE")
    if role != "producer":
        consumer.subscribe([TOPIC])
    for number in itertools.count():
        if stopping.is_set():
            break
        if role != "consumer":
            producer.produce(TOPIC, f"librdkafka-{generation}.{number}", on_delivery=report_delivery)
        producer.poll(0)
        for message in consumer.consume(1000, 0.4):
            if message.error():
                report("consumer_error", str(message.error()))
            else:
                report("consumed", message.value().decode())
    if producer.flush(TIMEOUT_SECONDS):
        report("producer_send_error", "records were left unsent")
    consumer.close()


def dump(bootstrap: str, topic: str, user: str) -> None:
    settings = {"group.id": GROUP, "enable.auto.commit": False, "enable.partition.eof": True}
    consumer = Consumer(login(bootstrap, user) | settings)
    metadata = consumer.list_topics(topic, TIMEOUT_SECONDS).topics[topic]
    if metadata.error:
        sys.exit(metadata.error.name())
    unread = set(metadata.partitions)
    consumer.assign([TopicPartition(topic, partition, OFFSET_BEGINNING) for partition in unread])
    while unread:
        message = consumer.poll(TIMEOUT_SECONDS)
        if message is None:
            sys.exit(f"no answer from partitions {unread}")
        elif not message.error():
            print(message.value().decode())
        elif message.error().code() == KafkaError._PARTITION_EOF:
            unread.discard(message.partition())
        else:
            sys.exit(message.error().name())
    consumer.close()


def fill(bootstrap: str, topic: str, mebibytes: str) -> None:
    producer = Producer(login(bootstrap, "broker"))
    for _ in range(int(mebibytes) * 16):
        producer.produce(topic, os.urandom(64 * 1024))
    sys.exit(producer.flush(TIMEOUT_SECONDS))


if __name__ == "__main__":
    {"work": work, "dump": dump, "fill": fill}[sys.argv[1]](*sys.argv[2:])
