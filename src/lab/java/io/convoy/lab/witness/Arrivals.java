package io.convoy.lab.witness;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Tracks the numbered records that a consumer received, and counts duplicates and records that were out of order. */
public final class Arrivals {

    private final List<BitSet> seen = new ArrayList<>();
    private long count;
    private long repeated;
    private long outOfOrder;

    public Arrivals(int partitions) {
        for (int partition = 0; partition < partitions; partition++) {
            seen.add(new BitSet());
        }
    }

    public synchronized void add(NumberedRecord record) {
        BitSet before = seen.get(record.partition());
        count++;
        if (before.get(record.number())) {
            repeated++;
        } else if (record.number() < before.length()) {
            outOfOrder++;
        }
        before.set(record.number());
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
    public synchronized long missing(List<BitSet> expected) {
        return without(expected, seen).stream().mapToLong(BitSet::cardinality).sum();
    }

    /** Returns the expected records that arrived, as one set of numbers per partition. */
    public synchronized List<BitSet> present(List<BitSet> expected) {
        return without(expected, without(expected, seen));
    }

    private static List<BitSet> without(List<BitSet> all, List<BitSet> taken) {
        List<BitSet> left = new ArrayList<>();
        for (int partition = 0; partition < all.size(); partition++) {
            BitSet rest = (BitSet) all.get(partition).clone();
            rest.andNot(taken.get(partition));
            left.add(rest);
        }
        return left;
    }
}
