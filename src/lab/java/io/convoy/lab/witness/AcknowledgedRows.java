package io.convoy.lab.witness;

import java.util.Arrays;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/** The thread-safe set of the row or record numbers whose writes a cluster has acknowledged. */
public final class AcknowledgedRows {

    private final BitSet acknowledged = new BitSet();
    private int[] numbersInOrder = new int[1024];
    private int count;

    public synchronized void add(int number) {
        if (count == numbersInOrder.length) {
            numbersInOrder = Arrays.copyOf(numbersInOrder, count * 2);
        }
        numbersInOrder[count++] = number;
        acknowledged.set(number);
    }

    public synchronized int count() {
        return count;
    }

    public synchronized OptionalLong pickRandom() {
        return count == 0
                ? OptionalLong.empty()
                : OptionalLong.of(numbersInOrder[ThreadLocalRandom.current().nextInt(count)]);
    }

    public synchronized BitSet toBitSet() {
        return (BitSet) acknowledged.clone();
    }
}
