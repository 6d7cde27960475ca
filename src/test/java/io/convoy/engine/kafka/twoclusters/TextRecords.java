package io.convoy.engine.kafka.twoclusters;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.convoy.lab.nodes.KafkaLayout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes and reads records with text values in a cluster of the lab, independently of Convoy's own readers. */
record TextRecords(KafkaLayout cluster) {
    KafkaProducer<String, String> createProducer(String transactionalId) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "transactional.id",
                        transactionalId,
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    /** Writes the records in one transaction, which is then committed or aborted. */
    static void write(
            KafkaProducer<String, String> producer, boolean commit, Stream<ProducerRecord<String, String>> records) {
        producer.beginTransaction();
        records.forEach(record -> {
            var unused = producer.send(record);
        });
        producer.flush();
        if (commit) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
    }

    KafkaConsumer<String, String> createConsumer(String group) {
        return new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "group.id",
                        group,
                        "enable.auto.commit",
                        false,
                        "isolation.level",
                        "read_committed",
                        "fetch.max.wait.ms",
                        10),
                new StringDeserializer(),
                new StringDeserializer());
    }

    /** Reads at least so many values with a consumer that has only default settings. */
    List<String> readWithDefaults(String group, String topic, int count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", group),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            await().atMost(Duration.ofMinutes(2)).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
        }
        return values;
    }

    /** Returns the group's next records in each partition in which it has an offset. */
    Map<TopicPartition, List<ConsumerRecord<String, String>>> readNext(String group, int limit) {
        Map<TopicPartition, List<ConsumerRecord<String, String>>> records = new HashMap<>();
        readOffsets(group).keySet().forEach(partition -> records.put(partition, new ArrayList<>()));
        try (KafkaConsumer<String, String> consumer = createConsumer(group)) {
            consumer.assign(records.keySet());
            Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(records.keySet()));
            while (!ends.isEmpty()) {
                ConsumerRecords<String, String> polled = consumer.poll(Duration.ofMillis(50));
                records.forEach((partition, list) -> polled.records(partition).stream()
                        .limit(limit - list.size())
                        .forEach(list::add));
                ends.entrySet()
                        .removeIf(
                                end -> requireNonNull(records.get(end.getKey())).size() == limit
                                        || consumer.position(end.getKey()) >= end.getValue());
                consumer.pause(polled.partitions().stream()
                        .filter(partition -> !ends.containsKey(partition))
                        .toList());
            }
        }
        return records;
    }

    Map<TopicPartition, OffsetAndMetadata> readOffsets(String group) {
        return call(admin -> admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
    }

    void commit(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        call(admin -> admin.alterConsumerGroupOffsets(group, offsets).all());
    }

    <T> T call(Function<Admin, KafkaFuture<T>> request) {
        try (Admin admin = KafkaClusterPair.createAdmin(cluster)) {
            return request.apply(admin)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
    }
}
