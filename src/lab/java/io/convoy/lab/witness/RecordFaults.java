package io.convoy.lab.witness;

import java.util.BitSet;
import java.util.List;

/**
 * The numbers of faults found in the records that a test client produced and consumed during a Kafka migration.
 *
 * @param lost the acknowledged records that are no longer in the topic
 * @param undelivered the records in the topic that the consumer group never received
 * @param duplicated the extra copies of records in the topic
 * @param outOfOrder the records that follow a later record of their partition, in the topic or on delivery
 * @param redelivered the deliveries to the consumer group that exceed the copies in the topic
 */
public record RecordFaults(long lost, long undelivered, long duplicated, long outOfOrder, long redelivered) {

    /**
     * Counts the faults by comparing what was produced, stored and consumed.
     *
     * @param acknowledged the sequence numbers of the records that the brokers acknowledged, as one set per partition
     * @param stored the records that the topic holds
     * @param delivered the records that the consumer group received
     */
    public static RecordFaults compare(List<BitSet> acknowledged, ReceivedRecords stored, ReceivedRecords delivered) {
        return new RecordFaults(
                stored.countMissing(acknowledged),
                delivered.countMissing(stored.findPresent(acknowledged)),
                stored.repeated(),
                Math.max(stored.outOfOrder(), delivered.outOfOrder()),
                Math.max(0, delivered.repeated() - stored.repeated()));
    }

    public boolean hasNoFaults() {
        return total() == 0;
    }

    /** Returns the sum of all kinds of faults. */
    public long total() {
        return lost + undelivered + duplicated + outOfOrder + redelivered;
    }
}
