package io.convoy.cassandra.streams;

import java.util.BitSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A set of reads of one new node in one keyspace, where a read is one range streamed from one source. Default reads are
 * stored by their index in {@link DefaultNodeReads}; reads from substitute sources are stored as ranges by source.
 */
final class SomeReads {

    private static final String USUAL = "";

    private final NodeReads node;
    private final BitSet usual = new BitSet();
    private final Map<String, BitSet> others = new TreeMap<>();

    SomeReads(NodeReads node) {
        this.node = node;
    }

    /** Returns the set of all reads that the node makes while every source is up. */
    static SomeReads all(NodeReads node) {
        SomeReads reads = new SomeReads(node);
        reads.usual.set(0, node.count());
        return reads;
    }

    void add(int range, String source) {
        int read = node.find(range, source);
        if (read >= 0) {
            usual.set(read);
        } else {
            others.computeIfAbsent(source, ignored -> new BitSet()).set(range);
        }
    }

    SomeReads copy() {
        return without(new SomeReads(node));
    }

    SomeReads without(SomeReads made) {
        SomeReads left = new SomeReads(node);
        left.usual.or(usual);
        left.usual.andNot(made.usual);
        others.forEach((source, ranges) -> {
            BitSet kept = (BitSet) ranges.clone();
            kept.andNot(made.others.getOrDefault(source, new BitSet()));
            if (!kept.isEmpty()) {
                left.others.put(source, kept);
            }
        });
        return left;
    }

    /** Removes all reads of this range. */
    void clear(int range) {
        node.clear(range, usual);
        others.values().forEach(ranges -> ranges.clear(range));
        others.values().removeIf(BitSet::isEmpty);
    }

    boolean has(int range, String source) {
        int read = node.find(range, source);
        return read >= 0
                ? usual.get(read)
                : others.getOrDefault(source, new BitSet()).get(range);
    }

    /** Returns the ranges that the default reads in this set take from any of these sources. */
    BitSet rangesFrom(Set<String> sources) {
        BitSet ranges = new BitSet();
        for (String source : sources) {
            BitSet reads = (BitSet) node.from(source).clone();
            reads.and(usual);
            reads.stream().forEach(read -> ranges.set(node.range(read)));
        }
        return ranges;
    }

    /** Returns the ranges that this set reads from a substitute source. */
    BitSet unusualRanges() {
        BitSet ranges = new BitSet();
        others.values().forEach(ranges::or);
        return ranges;
    }

    boolean isEmpty() {
        return usual.isEmpty() && others.isEmpty();
    }

    boolean isAllThatIsUsual() {
        return others.isEmpty() && usual.cardinality() == node.count();
    }

    int count() {
        return usual.cardinality()
                + others.values().stream().mapToInt(BitSet::cardinality).sum();
    }

    /** Passes the range index and the source of each read to the action. */
    void forEach(BiConsumer<Integer, String> read) {
        usual.stream().forEach(number -> read.accept(node.range(number), node.source(number)));
        others.forEach((source, ranges) -> ranges.stream().forEach(range -> read.accept(range, source)));
    }

    /**
     * Encodes the set as text: the default reads under the empty key, and the substitute reads under their source's
     * address.
     */
    Map<String, String> written() {
        Map<String, String> written = new TreeMap<>();
        written.put(USUAL, RangeBits.write(usual));
        others.forEach((source, ranges) -> written.put(source, RangeBits.write(ranges)));
        return written;
    }

    static SomeReads read(NodeReads node, Map<String, String> written) {
        SomeReads reads = new SomeReads(node);
        written.forEach((source, bits) -> {
            if (source.equals(USUAL)) {
                reads.usual.or(RangeBits.read(bits));
            } else {
                reads.others.put(source, RangeBits.read(bits));
            }
        });
        return reads;
    }
}
