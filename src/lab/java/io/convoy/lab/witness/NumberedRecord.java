package io.convoy.lab.witness;

import java.nio.charset.StandardCharsets;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A Kafka record that a test client produces during a migration to detect loss, duplication and reordering. The records
 * of each partition are numbered from 0 without gaps.
 */
public record NumberedRecord(int partition, int number) {

    /** Filler text that follows the number in a record's value. Its leading space separates it from the number. */
    private static final String PADDING = " was here".repeat(8);

    /** Returns the next record in round-robin order, given how many have been sent to all partitions together. */
    public static NumberedRecord nextRoundRobin(long sentCount, int partitions) {
        return new NumberedRecord(Math.toIntExact(sentCount % partitions), Math.toIntExact(sentCount / partitions));
    }

    public static NumberedRecord of(ConsumerRecord<byte[], byte[]> received) {
        String text = new String(received.value(), StandardCharsets.UTF_8);
        return new NumberedRecord(received.partition(), Integer.parseInt(text.substring(0, text.indexOf(' '))));
    }

    public ProducerRecord<byte[], byte[]> toProducerRecord(String topic) {
        return new ProducerRecord<>(topic, partition, toUtf8("key " + partition), toUtf8(number + PADDING));
    }

    private static byte[] toUtf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
