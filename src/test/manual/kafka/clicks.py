#!/usr/bin/python3
"""librdkafka clients of the cluster "clicks".

clicks.py work BOOTSTRAP GENERATION   produces to "clicks" and consumes it in a group, until SIGTERM
clicks.py dump BOOTSTRAP TOPIC USER   prints every value of the topic; exits with 1 if the user may not read it
"""

import itertools
import json
import signal
import sys
import threading

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, Message, Producer, TopicPartition

TOPIC = "clicks"
GROUP = "reports"
TIMEOUT_SECONDS = 120


def login(bootstrap: str, user: str) -> dict[str, str]:
    return {
        "bootstrap.servers": bootstrap,
        "security.protocol": "SASL_PLAINTEXT",
        "sasl.mechanism": "SCRAM-SHA-512",
        "sasl.username": user,
        "sasl.password": f"{user}-secret",
        "log_level": "0",
    }


def report(name: str, value: str) -> None:
    """Prints an event in the format of Kafka's VerifiableProducer."""
    print(json.dumps({"name": name, "value": value}), flush=True)


def report_delivery(error: KafkaError | None, message: Message) -> None:
    if error:
        report("producer_send_error", str(error))
    else:
        report("producer_send_success", message.value().decode())


def work(bootstrap: str, generation: str) -> None:
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    producer = Producer(login(bootstrap, "web") | {"enable.idempotence": True})
    consumer = Consumer(login(bootstrap, "web") | {"group.id": GROUP, "auto.offset.reset": "earliest"})
    consumer.subscribe([TOPIC])
    for number in itertools.count():
        if stopping.is_set():
            break
        producer.produce(TOPIC, f"librdkafka-{generation}.{number}", on_delivery=report_delivery)
        producer.poll(0)
        for message in consumer.consume(1000, 0.05):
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


if __name__ == "__main__":
    {"work": work, "dump": dump}[sys.argv[1]](*sys.argv[2:])
