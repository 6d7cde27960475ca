package io.convoy.engine.cassandra.streams;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The reads that one new node makes for a keyspace while every source is up. A read is one range streamed from one
 * source. Reads are numbered in the order of the ring's ranges.
 */
final class DefaultNodeReads {

    static final DefaultNodeReads NONE = new DefaultNodeReads();

    private int[] ranges = new int[1];
    private final List<String> sources = new ArrayList<>();
    private final Map<String, BitSet> readsBySource = new HashMap<>();
    private final Map<String, Double> sharesBySource = new HashMap<>();

    /**
     * Records that the new node streams a token range from a source node. Ranges must be added in ascending order.
     *
     * @param range the index of the range in the ring
     * @param share the fraction of the keyspace's rows that lies in the range
     */
    void addRead(int range, String source, double share) {
        sharesBySource.merge(source, share, Double::sum);
        readsBySource.computeIfAbsent(source, ignored -> new BitSet()).set(count());
        if (count() == ranges.length) {
            ranges = Arrays.copyOf(ranges, 2 * count());
        }
        ranges[count()] = range;
        sources.add(source);
    }

    int count() {
        return sources.size();
    }

    int rangeOf(int readIndex) {
        return ranges[readIndex];
    }

    String sourceOf(int readIndex) {
        return sources.get(readIndex);
    }

    /** Returns the fraction of the keyspace's rows that the node reads from each source. */
    Map<String, Double> sharesBySource() {
        return sharesBySource;
    }

    /**
     * Returns the indexes of all reads from this source node, where a read is one token range streamed from one source.
     */
    BitSet readsFrom(String source) {
        return readsBySource.getOrDefault(source, new BitSet());
    }

    /** Returns the ranges of those of the reads that are from this source. */
    int[] selectRanges(String source, BitSet reads) {
        BitSet selected = (BitSet) readsFrom(source).clone();
        selected.and(reads);
        int[] result = new int[selected.cardinality()];
        int read = -1;
        for (int index = 0; index < result.length; index++) {
            read = selected.nextSetBit(read + 1);
            result[index] = ranges[read];
        }
        return result;
    }

    /**
     * Returns the first position of this token range in {@code ranges}, or a negative number if it is absent. A range
     * that is streamed from several sources occupies consecutive positions.
     */
    private int firstReadOf(int range) {
        int index = Arrays.binarySearch(ranges, 0, count(), range);
        while (index > 0 && ranges[index - 1] == range) {
            index--;
        }
        return index;
    }

    /**
     * Returns the index of the read that streams this token range from this source node, or -1 if the new node makes no
     * such read while all source nodes are up.
     */
    int findRead(int range, String source) {
        for (int readIndex = Math.max(0, firstReadOf(range));
                readIndex < count() && ranges[readIndex] == range;
                readIndex++) {
            if (sources.get(readIndex).equals(source)) {
                return readIndex;
            }
        }
        return -1;
    }

    /**
     * Clears the bits of all reads that stream this token range, whatever their source.
     *
     * @param reads a set of indexes into this object's list of (range, source) pairs
     */
    void clearRange(int range, BitSet reads) {
        for (int readIndex = Math.max(0, firstReadOf(range));
                readIndex < count() && ranges[readIndex] == range;
                readIndex++) {
            reads.clear(readIndex);
        }
    }
}
