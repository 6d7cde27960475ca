package io.convoy.cassandra.streams;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The reads that one new node makes for a keyspace while every source is up. A read is one range streamed from one
 * source. Reads are numbered in the order of the ring's ranges.
 */
final class NodeReads {

    static final NodeReads NONE = new NodeReads();

    private final List<Integer> ranges = new ArrayList<>();
    private final List<String> sources = new ArrayList<>();
    private final Map<String, BitSet> bySource = new HashMap<>();
    private final Map<String, Double> shares = new HashMap<>();

    /**
     * Appends a read. Ranges must be added in ascending order.
     *
     * @param share the fraction of the keyspace's rows that lies in the range
     */
    void add(int range, String source, double share) {
        shares.merge(source, share, Double::sum);
        bySource.computeIfAbsent(source, ignored -> new BitSet()).set(ranges.size());
        ranges.add(range);
        sources.add(source);
    }

    int count() {
        return ranges.size();
    }

    int range(int read) {
        return ranges.get(read);
    }

    String source(int read) {
        return sources.get(read);
    }

    /** Returns the fraction of the keyspace's rows that the node reads from each source. */
    Map<String, Double> shares() {
        return shares;
    }

    /** Returns the indexes of all reads from this source. */
    BitSet from(String source) {
        return bySource.getOrDefault(source, new BitSet());
    }

    /**
     * Returns the index of the first read of this range, or a negative number if there is none. Further reads of the
     * range follow it directly.
     */
    private int first(int range) {
        int found = Collections.binarySearch(ranges, range);
        while (found > 0 && ranges.get(found - 1) == range) {
            found--;
        }
        return found;
    }

    /** Returns the index of this read, or -1 if it is not one of the default reads. */
    int find(int range, String source) {
        for (int read = Math.max(0, first(range)); read < ranges.size() && ranges.get(read) == range; read++) {
            if (sources.get(read).equals(source)) {
                return read;
            }
        }
        return -1;
    }

    /** Removes all reads of this range from the given set. */
    void clear(int range, BitSet reads) {
        for (int read = Math.max(0, first(range)); read < ranges.size() && ranges.get(read) == range; read++) {
            reads.clear(read);
        }
    }
}
