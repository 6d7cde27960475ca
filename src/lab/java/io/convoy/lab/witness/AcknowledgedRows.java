package io.convoy.lab.witness;

import java.util.Arrays;
import java.util.BitSet;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/** The thread-safe set of the row or record numbers whose writes a cluster has acknowledged. */
public final class AcknowledgedRows {

    private final BitSet acknowledged = new BitSet();
    private int[] inOrder = new int[1024];
    private int count;

    public synchronized void add(int number) {
        if (count == inOrder.length) {
            inOrder = Arrays.copyOf(inOrder, count * 2);
        }
        inOrder[count++] = number;
        acknowledged.set(number);
    }

    public synchronized int count() {
        return count;
    }

    public synchronized OptionalLong any() {
        return count == 0
                ? OptionalLong.empty()
                : OptionalLong.of(inOrder[ThreadLocalRandom.current().nextInt(count)]);
    }

    public synchronized BitSet copy() {
        return (BitSet) acknowledged.clone();
    }
}
