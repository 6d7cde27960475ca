package io.convoy.lab.kafkaclients;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.Pause;
import io.convoy.lab.servers.KafkaRoute;
import io.convoy.lab.witness.Arrivals;
import io.convoy.lab.witness.NumberedRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Reads a topic of numbered records from its beginning to its end. */
final class TopicReading {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private TopicReading() {}

    static int partitions(KafkaRoute route, String topic) {
        try (Consumer<byte[], byte[]> consumer = route.reader()) {
            return partitions(consumer, topic).size();
        }
    }

    private static List<TopicPartition> partitions(Consumer<byte[], byte[]> consumer, String topic) {
        // Brokers learn of a new topic shortly after the controller does.
        if (!Pause.until(PATIENCE, () -> !consumer.partitionsFor(topic).isEmpty())) {
            throw new LabException("There is no topic " + topic);
        }
        return consumer.partitionsFor(topic).stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
    }

    /** Reads all records that the topic contains when the call starts. */
    static Arrivals whole(KafkaRoute route, String topic) {
        try (Consumer<byte[], byte[]> consumer = route.reader()) {
            return whole(consumer, topic);
        }
    }

    /** Reads the topic like {@link #readAll}, but omits the records of aborted and open transactions. */
    static Arrivals committed(KafkaRoute route, String topic) {
        try (Consumer<byte[], byte[]> consumer = route.committedReader()) {
            return whole(consumer, topic);
        }
    }

    private static Arrivals whole(Consumer<byte[], byte[]> consumer, String topic) {
        List<TopicPartition> partitions = partitions(consumer, topic);
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        Arrivals arrivals = new Arrivals(partitions.size());
        readTo(consumer.endOffsets(partitions), consumer, arrivals);
        return arrivals;
    }

    private static void readTo(Map<TopicPartition, Long> ends, Consumer<byte[], byte[]> consumer, Arrivals arrivals) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue())) {
            if (System.nanoTime() > deadline) {
                throw new LabException("The final reading did not reach the end of " + ends);
            }
            consumer.poll(POLL).forEach(received -> arrivals.add(NumberedRecord.of(received)));
        }
    }
}
