package io.convoy.cassandra.streams;

import io.convoy.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The ledger of the ranges that each new node has streamed from each source, as observed by Convoy. Stored entries are
 * discarded if the ring has changed or the node has been replaced.
 */
public final class StreamedRanges {

    private final Map<String, UsualReads> keyspaces = new TreeMap<>();
    /** The completed reads, by keyspace and then by new node. */
    private final Map<String, Map<String, SomeReads>> streamed = new HashMap<>();

    /** Caches each call's reads, because looking up the indexes of thousands of ranges is slow. */
    private final IdentityHashMap<RebuildCall, SomeReads> calls = new IdentityHashMap<>();

    public StreamedRanges(List<KeyspaceCopy> copies) {
        copies.forEach(copy -> keyspaces.put(copy.keyspace(), copy.usual()));
    }

    /**
     * Restores a ledger from the result of {@link #toStored}.
     *
     * @param hostIds the host ids of the current new nodes, by address
     */
    public static StreamedRanges read(List<KeyspaceCopy> copies, WrittenRanges written, Map<String, String> hostIds) {
        StreamedRanges ledger = new StreamedRanges(copies);
        written.nodes().forEach((target, node) -> {
            if (node.hostId().equals(hostIds.get(target))) {
                ledger.read(target, node, written);
            }
        });
        return ledger;
    }

    private void read(String target, WrittenRanges.Node node, WrittenRanges written) {
        List<String> names = List.copyOf(new TreeMap<>(written.keyspaces()).keySet());
        RangeBits.read(node.complete()).stream().mapToObj(names::get).forEach(keyspace -> known(keyspace, written)
                .ifPresent(usual -> of(keyspace).put(target, SomeReads.all(usual.of(target)))));
        node.reads().forEach((keyspace, reads) -> known(keyspace, written)
                .ifPresent(usual -> of(keyspace).put(target, SomeReads.read(usual.of(target), reads))));
    }

    /**
     * Returns the keyspace's default assignment if it still matches the stored fingerprint, so that the stored indexes
     * are valid.
     */
    private Optional<UsualReads> known(String keyspace, WrittenRanges written) {
        return Optional.ofNullable(keyspaces.get(keyspace))
                .filter(usual -> usual.fingerprint().equals(written.keyspaces().get(keyspace)));
    }

    public WrittenRanges written(Map<String, String> hostIds) {
        Map<String, String> fingerprints = new TreeMap<>();
        keyspaces.forEach((keyspace, usual) -> fingerprints.put(keyspace, usual.fingerprint()));
        Map<String, WrittenRanges.Node> nodes = new TreeMap<>();
        hostIds.forEach((target, hostId) -> nodes.put(target, written(target, hostId)));
        return new WrittenRanges(fingerprints, nodes);
    }

    private WrittenRanges.Node written(String target, String hostId) {
        BitSet complete = new BitSet();
        Map<String, Map<String, String>> reads = new TreeMap<>();
        int place = 0;
        for (String keyspace : keyspaces.keySet()) {
            SomeReads done = of(keyspace).get(target);
            if (done != null && done.isAllThatIsUsual()) {
                complete.set(place);
            } else if (done != null && !done.isEmpty()) {
                reads.put(keyspace, done.written());
            }
            place++;
        }
        return new WrittenRanges.Node(hostId, RangeBits.write(complete), reads);
    }

    /** Records a call that has succeeded. */
    public void done(RebuildCall call) {
        note(call, of(call.target(), call.keyspace()));
    }

    /**
     * Records ranges that an older Convoy version stored.
     *
     * @param ringFingerprint the fingerprint of the keyspace's ranges at that time
     * @param ranges the streamed ranges, encoded by {@link RangeSetCodec}
     */
    public void done(String target, String keyspace, String source, String ring, String ranges) {
        Optional.ofNullable(keyspaces.get(keyspace))
                .filter(usual -> usual.ring().fingerprint().equals(ring))
                .ifPresent(ignored -> RangeBits.read(ranges).stream()
                        .forEach(place -> of(target, keyspace).add(place, source)));
    }

    private void note(RebuildCall call, SomeReads reads) {
        UsualReads usual = keyspaces.get(call.keyspace());
        if (usual != null) {
            call.bySource().forEach((source, ranges) -> ranges.stream()
                    .map(usual::place)
                    .filter(place -> place >= 0)
                    .forEach(place -> reads.add(place, source)));
        }
    }

    /** Returns the completed reads of a keyspace by new node. A node without any may be absent. */
    Map<String, SomeReads> of(String keyspace) {
        return streamed.computeIfAbsent(keyspace, ignored -> new HashMap<>());
    }

    private SomeReads of(String target, String keyspace) {
        return of(keyspace).computeIfAbsent(target, ignored -> none(target, keyspace));
    }

    private SomeReads none(String target, String keyspace) {
        UsualReads usual = keyspaces.get(keyspace);
        return new SomeReads(usual == null ? NodeReads.NONE : usual.of(target));
    }

    SomeReads of(RebuildCall call) {
        return calls.computeIfAbsent(call, ignored -> {
            SomeReads reads = none(call.target(), call.keyspace());
            note(call, reads);
            return reads;
        });
    }

    /** Encodes a call as text that {@link #decodeCall} can read for as long as the ring is unchanged. */
    public Map<String, String> written(RebuildCall call) {
        return of(call).written();
    }

    /** Decodes a stored call, or returns empty if the ring has changed since it was stored. */
    public Optional<RebuildCall> call(
            String target, String keyspace, Map<String, String> reads, WrittenRanges written) {
        return known(keyspace, written).map(usual -> {
            Map<String, List<TokenRange>> bySource = new TreeMap<>();
            SomeReads some = SomeReads.read(usual.of(target), reads);
            some.forEach((range, source) -> bySource.computeIfAbsent(source, ignored -> new ArrayList<>())
                    .add(usual.ranges().get(range).range()));
            RebuildCall call = new RebuildCall(target, keyspace, bySource);
            calls.put(call, some);
            return call;
        });
    }
}
