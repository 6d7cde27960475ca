package io.convoy.lab.witness;

import java.util.BitSet;
import java.util.List;

/**
 * The numbers of faults found in a Kafka witness's records.
 *
 * @param lost the acknowledged records that are no longer in the topic
 * @param undelivered the records in the topic that the consumer group never received
 * @param duplicated the extra copies of records in the topic
 * @param outOfOrder the records that follow a later record of their partition, in the topic or on delivery
 * @param redelivered the deliveries to the consumer group that exceed the copies in the topic
 */
public record RecordFaults(long lost, long undelivered, long duplicated, long outOfOrder, long redelivered) {

    /**
     * Compares the acknowledged numbers of each partition with the records that the topic stores and those that the
     * group received.
     */
    public static RecordFaults between(List<BitSet> acknowledged, Arrivals topic, Arrivals delivered) {
        return new RecordFaults(
                topic.missing(acknowledged),
                delivered.missing(topic.present(acknowledged)),
                topic.repeated(),
                Math.max(topic.outOfOrder(), delivered.outOfOrder()),
                Math.max(0, delivered.repeated() - topic.repeated()));
    }

    public boolean none() {
        return all() == 0;
    }

    /** Returns the sum of all kinds of faults. */
    public long all() {
        return lost + undelivered + duplicated + outOfOrder + redelivered;
    }
}
