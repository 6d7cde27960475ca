package io.convoy.engine.cassandra.streams;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * A set of reads of one new node in one keyspace, where a read is one token range streamed from one source node.
 *
 * <p>Default reads, which are planned for the case that all sources are up, are stored by their index in {@link
 * DefaultNodeReads}. Reads from a substitute, which replaces a source that is down, are stored as ranges by source.
 */
final class RangeReadSet {

    private static final String DEFAULT_READS_KEY = "";

    private final DefaultNodeReads defaults;
    private final BitSet defaultReadBits = new BitSet();
    private final Map<String, BitSet> substituteRangesBySource = new TreeMap<>();

    RangeReadSet(DefaultNodeReads defaults) {
        this.defaults = defaults;
    }

    /** Returns all (token range, source node) pairs that the new node streams while every source is up. */
    static RangeReadSet ofAllDefaults(DefaultNodeReads defaults) {
        RangeReadSet reads = new RangeReadSet(defaults);
        reads.defaultReadBits.set(0, defaults.count());
        return reads;
    }

    void addRead(int range, String source) {
        int readIndex = defaults.findRead(range, source);
        if (readIndex >= 0) {
            defaultReadBits.set(readIndex);
        } else {
            substituteRangesBySource
                    .computeIfAbsent(source, ignored -> new BitSet())
                    .set(range);
        }
    }

    /** Adds another set of the same node and keyspace. */
    void addAll(RangeReadSet added) {
        defaultReadBits.or(added.defaultReadBits);
        added.substituteRangesBySource.forEach((source, ranges) -> substituteRangesBySource
                .computeIfAbsent(source, ignored -> new BitSet())
                .or(ranges));
    }

    RangeReadSet copy() {
        return without(new RangeReadSet(defaults));
    }

    RangeReadSet without(RangeReadSet removed) {
        RangeReadSet result = new RangeReadSet(defaults);
        result.defaultReadBits.or(defaultReadBits);
        result.defaultReadBits.andNot(removed.defaultReadBits);
        substituteRangesBySource.forEach((source, ranges) -> {
            BitSet remainingRanges = (BitSet) ranges.clone();
            remainingRanges.andNot(removed.substituteRangesBySource.getOrDefault(source, new BitSet()));
            if (!remainingRanges.isEmpty()) {
                result.substituteRangesBySource.put(source, remainingRanges);
            }
        });
        return result;
    }

    void clearDefaultReads(int range) {
        defaults.clearRange(range, defaultReadBits);
    }

    /** Returns the indexes of the token ranges whose reads differ between the sets. */
    BitSet findDifferingRanges(RangeReadSet other) {
        BitSet ranges = new BitSet();
        without(other).forEach((range, source) -> ranges.set(range));
        other.without(this).forEach((range, source) -> ranges.set(range));
        return ranges;
    }

    /** Replaces the reads of these token ranges with those of the other set. This set must have only default reads. */
    void adoptRanges(BitSet ranges, RangeReadSet other) {
        BitSet differing = (BitSet) defaultReadBits.clone();
        differing.xor(other.defaultReadBits);
        differing.stream()
                .filter(readIndex -> ranges.get(defaults.rangeOf(readIndex)))
                .forEach(defaultReadBits::flip);
        other.substituteRangesBySource.forEach((source, substituted) -> {
            BitSet adopted = (BitSet) substituted.clone();
            adopted.and(ranges);
            if (!adopted.isEmpty()) {
                substituteRangesBySource.put(source, adopted);
            }
        });
    }

    boolean containsRead(int range, String source) {
        int readIndex = defaults.findRead(range, source);
        return readIndex >= 0
                ? defaultReadBits.get(readIndex)
                : substituteRangesBySource.getOrDefault(source, new BitSet()).get(range);
    }

    /**
     * Returns the indexes of the token ranges in this set that are streamed from one of these nodes as the originally
     * planned source. A range is left out if the node only stands in for another source.
     */
    BitSet defaultRangesFrom(Set<String> sources) {
        BitSet ranges = new BitSet();
        for (String source : sources) {
            BitSet reads = (BitSet) defaults.readsFrom(source).clone();
            reads.and(defaultReadBits);
            reads.stream().forEach(readIndex -> ranges.set(defaults.rangeOf(readIndex)));
        }
        return ranges;
    }

    /**
     * Returns the indexes of the token ranges in this set that are streamed from a node other than the originally
     * planned source.
     */
    BitSet substituteRanges() {
        BitSet ranges = new BitSet();
        substituteRangesBySource.values().forEach(ranges::or);
        return ranges;
    }

    boolean isEmpty() {
        return defaultReadBits.isEmpty() && substituteRangesBySource.isEmpty();
    }

    boolean isExactlyDefault() {
        return substituteRangesBySource.isEmpty() && defaultReadBits.cardinality() == defaults.count();
    }

    int count() {
        int count = defaultReadBits.cardinality();
        for (BitSet ranges : substituteRangesBySource.values()) {
            count += ranges.cardinality();
        }
        return count;
    }

    /** Returns the range indexes by source, sorted by source. Each source's default reads come first. */
    Map<String, int[]> groupBySource() {
        Map<String, int[]> bySource = new TreeMap<>();
        for (String source : defaults.sharesBySource().keySet()) {
            if (defaults.readsFrom(source).intersects(defaultReadBits)) {
                bySource.put(source, defaults.selectRanges(source, defaultReadBits));
            }
        }
        substituteRangesBySource.forEach(
                (source, ranges) -> bySource.merge(source, ranges.stream().toArray(), (own, added) -> IntStream.concat(
                                Arrays.stream(own), Arrays.stream(added))
                        .toArray()));
        return bySource;
    }

    /** Passes the range index and the source of each read to the action. */
    void forEach(BiConsumer<Integer, String> action) {
        defaultReadBits.stream()
                .forEach(readIndex -> action.accept(defaults.rangeOf(readIndex), defaults.sourceOf(readIndex)));
        substituteRangesBySource.forEach(
                (source, ranges) -> ranges.stream().forEach(range -> action.accept(range, source)));
    }

    /**
     * Encodes the set as a map for storage. The entry whose key is the empty string holds the indexes of the originally
     * planned (range, source) pairs. Each other entry maps the address of a node that substitutes for a planned source
     * to the ranges streamed from that node.
     */
    Map<String, String> encode() {
        Map<String, String> encoded = new TreeMap<>();
        encoded.put(DEFAULT_READS_KEY, RangeSetCodec.encode(defaultReadBits));
        substituteRangesBySource.forEach((source, ranges) -> encoded.put(source, RangeSetCodec.encode(ranges)));
        return encoded;
    }

    static RangeReadSet decode(DefaultNodeReads defaults, Map<String, String> encoded) {
        RangeReadSet reads = new RangeReadSet(defaults);
        encoded.forEach((source, bits) -> {
            if (source.equals(DEFAULT_READS_KEY)) {
                reads.defaultReadBits.or(RangeSetCodec.decode(bits));
            } else {
                reads.substituteRangesBySource.put(source, RangeSetCodec.decode(bits));
            }
        });
        return reads;
    }
}
