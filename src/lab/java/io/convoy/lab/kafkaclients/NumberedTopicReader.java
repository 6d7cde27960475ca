package io.convoy.lab.kafkaclients;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.lab.witness.NumberedRecord;
import io.convoy.lab.witness.ReceivedRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;

/** Reads a topic of numbered records from its beginning to its end. */
final class NumberedTopicReader {

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(200);
    private static final Duration METADATA_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);

    private NumberedTopicReader() {}

    static int countPartitions(LabKafkaClientFactory clientFactory, String topic) {
        try (Consumer<byte[], byte[]> consumer = clientFactory.createStandaloneConsumer()) {
            return awaitPartitions(consumer, topic).size();
        }
    }

    private static List<TopicPartition> awaitPartitions(Consumer<byte[], byte[]> consumer, String topic) {
        // Brokers learn of a new topic shortly after the controller does. The first answer that lists it is kept,
        // because a second request may reach a broker that does not know it yet.
        List<PartitionInfo> partitions = new ArrayList<>();
        if (!LabWaits.waitUntil(METADATA_TIMEOUT, () -> partitions.addAll(consumer.partitionsFor(topic)))) {
            throw new LabException("There is no topic " + topic);
        }
        return partitions.stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    /** Reads all records that the topic contains when the call starts. */
    static ReceivedRecords readAll(LabKafkaClientFactory clientFactory, String topic) {
        try (Consumer<byte[], byte[]> consumer = clientFactory.createStandaloneConsumer()) {
            return readAll(consumer, topic);
        }
    }

    /** Reads the topic like {@link #readAll}, but omits the records of aborted and open transactions. */
    static ReceivedRecords readCommitted(LabKafkaClientFactory clientFactory, String topic) {
        try (Consumer<byte[], byte[]> consumer = clientFactory.createReadCommittedConsumer()) {
            return readAll(consumer, topic);
        }
    }

    private static ReceivedRecords readAll(Consumer<byte[], byte[]> consumer, String topic) {
        List<TopicPartition> partitions = awaitPartitions(consumer, topic);
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        ReceivedRecords records = new ReceivedRecords(partitions.size());
        readUntilOffsets(consumer.endOffsets(partitions), consumer, records);
        return records;
    }

    private static void readUntilOffsets(
            Map<TopicPartition, Long> endOffsets, Consumer<byte[], byte[]> consumer, ReceivedRecords records) {
        long deadline = System.nanoTime() + READ_TIMEOUT.toNanos();
        while (!endOffsets.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue())) {
            if (System.nanoTime() > deadline) {
                throw new LabException("The final read did not reach the end offsets " + endOffsets);
            }
            consumer.poll(POLL_TIMEOUT).forEach(received -> records.add(NumberedRecord.of(received)));
        }
    }
}
