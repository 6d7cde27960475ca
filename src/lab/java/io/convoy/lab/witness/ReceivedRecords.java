package io.convoy.lab.witness;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Tracks the numbered records that a consumer received, and counts duplicates and records that were out of order. */
public final class ReceivedRecords {

    private final List<BitSet> numbersByPartition = new ArrayList<>();
    private long count;
    private long repeated;
    private long outOfOrder;

    public ReceivedRecords(int partitions) {
        for (int partition = 0; partition < partitions; partition++) {
            numbersByPartition.add(new BitSet());
        }
    }

    public synchronized void add(NumberedRecord record) {
        BitSet received = numbersByPartition.get(record.partition());
        count++;
        if (received.get(record.number())) {
            repeated++;
        } else if (record.number() < received.length()) {
            outOfOrder++;
        }
        received.set(record.number());
    }

    public synchronized long count() {
        return count;
    }

    /** Returns how often a record arrived that had arrived before. */
    public synchronized long repeated() {
        return repeated;
    }

    /** Returns how many records first arrived after a later record of the same partition. */
    public synchronized long outOfOrder() {
        return outOfOrder;
    }

    /** Counts the expected records that did not arrive. The argument holds one set of numbers per partition. */
    public synchronized long countMissing(List<BitSet> expected) {
        return subtract(expected, numbersByPartition).stream()
                .mapToLong(BitSet::cardinality)
                .sum();
    }

    /** Returns the expected records that arrived, as one set of numbers per partition. */
    public synchronized List<BitSet> findPresent(List<BitSet> expected) {
        return subtract(expected, subtract(expected, numbersByPartition));
    }

    private static List<BitSet> subtract(List<BitSet> numbers, List<BitSet> excluded) {
        List<BitSet> differences = new ArrayList<>();
        for (int partition = 0; partition < numbers.size(); partition++) {
            BitSet difference = (BitSet) numbers.get(partition).clone();
            difference.andNot(excluded.get(partition));
            differences.add(difference);
        }
        return differences;
    }
}
