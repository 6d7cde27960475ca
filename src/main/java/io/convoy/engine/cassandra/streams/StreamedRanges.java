package io.convoy.engine.cassandra.streams;

import io.convoy.engine.cassandra.model.TokenRange;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Records the token ranges that each new node has streamed from each source node, as observed by Convoy. Stored entries
 * are valid only for their {@link StoredRing}; {@link RingChange} carries them over to another ring.
 *
 * <p>A <em>target</em> is the address of a new node, and a <em>read</em> is one range streamed from one source. A
 * keyspace's <em>default assignment</em> lists the reads that are planned for the case that all sources are up. A
 * <em>call</em> is one JMX {@code rebuild} invocation.
 */
public final class StreamedRanges {

    private final Map<String, DefaultSourceAssignment> assignmentByKeyspace = new TreeMap<>();
    /** The (token range, source node) pairs that have been streamed, by keyspace and then by new node. */
    private final Map<String, Map<String, RangeReadSet>> streamedReads = new HashMap<>();

    /**
     * Caches the (token range, source node) pairs of each rebuild call, because looking up the indexes of thousands of
     * ranges is slow.
     */
    private final IdentityHashMap<RebuildCall, RangeReadSet> readsByCall = new IdentityHashMap<>();

    public StreamedRanges(List<KeyspaceToRebuild> keyspacesToRebuild) {
        keyspacesToRebuild.forEach(keyspaceToRebuild ->
                assignmentByKeyspace.put(keyspaceToRebuild.keyspace(), keyspaceToRebuild.defaultAssignment()));
    }

    /**
     * Restores the streamed ranges from the result of {@link #toStored}. The entries of a node whose host id has
     * changed are dropped.
     *
     * @param hostIds the host ids of the current new nodes, by address
     */
    public static StreamedRanges restore(
            List<KeyspaceToRebuild> keyspacesToRebuild, StoredStreamedRanges stored, Map<String, String> hostIds) {
        StreamedRanges ledger = new StreamedRanges(keyspacesToRebuild);
        stored.nodes().forEach((target, node) -> {
            if (node.hostId().equals(hostIds.get(target))) {
                ledger.restoreNode(target, node, stored);
            }
        });
        return ledger;
    }

    private void restoreNode(String target, StoredStreamedRanges.StoredNodeRanges node, StoredStreamedRanges stored) {
        List<String> keyspaceNames = List.copyOf(new TreeMap<>(stored.keyspaces()).keySet());
        RangeSetCodec.decode(node.complete()).stream()
                .mapToObj(keyspaceNames::get)
                .forEach(keyspace -> findMatchingAssignment(keyspace, stored)
                        .ifPresent(assignment -> readsByTarget(keyspace)
                                .put(target, RangeReadSet.ofAllDefaults(assignment.readsOf(target)))));
        node.reads().forEach((keyspace, reads) -> findMatchingAssignment(keyspace, stored)
                .ifPresent(assignment ->
                        readsByTarget(keyspace).put(target, RangeReadSet.decode(assignment.readsOf(target), reads))));
    }

    /**
     * Returns the keyspace's current assignment of ranges to source nodes, or empty if it has changed since the
     * progress was stored. The stored progress consists of indexes into the assignment, so a change invalidates it.
     */
    private Optional<DefaultSourceAssignment> findMatchingAssignment(String keyspace, StoredStreamedRanges stored) {
        return Optional.ofNullable(assignmentByKeyspace.get(keyspace))
                .filter(assignment ->
                        assignment.fingerprint().equals(stored.keyspaces().get(keyspace)));
    }

    public StoredStreamedRanges toStored(Map<String, String> hostIds) {
        Map<String, String> fingerprints = new TreeMap<>();
        assignmentByKeyspace.forEach((keyspace, assignment) -> fingerprints.put(keyspace, assignment.fingerprint()));
        Map<String, StoredStreamedRanges.StoredNodeRanges> nodes = new TreeMap<>();
        hostIds.forEach((target, hostId) -> nodes.put(target, toStoredNode(target, hostId)));
        return new StoredStreamedRanges(fingerprints, nodes);
    }

    private StoredStreamedRanges.StoredNodeRanges toStoredNode(String target, String hostId) {
        BitSet completeKeyspaces = new BitSet();
        Map<String, Map<String, String>> reads = new TreeMap<>();
        int keyspaceIndex = 0;
        for (String keyspace : assignmentByKeyspace.keySet()) {
            RangeReadSet completedReads = readsByTarget(keyspace).get(target);
            if (completedReads != null && completedReads.isExactlyDefault()) {
                completeKeyspaces.set(keyspaceIndex);
            } else if (completedReads != null && !completedReads.isEmpty()) {
                reads.put(keyspace, completedReads.encode());
            }
            keyspaceIndex++;
        }
        return new StoredStreamedRanges.StoredNodeRanges(hostId, RangeSetCodec.encode(completeKeyspaces), reads);
    }

    /** Records the ranges of a successful JMX {@code rebuild} call as streamed. */
    public void recordCompleted(RebuildCall call) {
        readsOfTarget(call.target(), call.keyspace()).addAll(readsOfCall(call));
    }

    /**
     * Records ranges that an older Convoy version stored.
     *
     * @param ringFingerprint the fingerprint of the keyspace's ranges at that time
     * @param ranges the streamed ranges, encoded by {@link RangeSetCodec}
     */
    public void recordLegacyRanges(
            String target, String keyspace, String source, String ringFingerprint, String ranges) {
        Optional.ofNullable(assignmentByKeyspace.get(keyspace))
                .filter(assignment -> assignment.ring().fingerprint().equals(ringFingerprint))
                .ifPresent(ignored -> RangeSetCodec.decode(ranges).stream()
                        .forEach(rangeIndex -> readsOfTarget(target, keyspace).addRead(rangeIndex, source)));
    }

    /** Returns the keyspaces of which the new node has streamed at least one range. */
    public Set<String> listStartedKeyspaces(String target) {
        return assignmentByKeyspace.keySet().stream()
                .filter(keyspace -> {
                    RangeReadSet reads = readsByTarget(keyspace).get(target);
                    return reads != null && !reads.isEmpty();
                })
                .collect(Collectors.toSet());
    }

    Map<String, DefaultSourceAssignment> assignments() {
        return assignmentByKeyspace;
    }

    private void addCallReads(RebuildCall call, RangeReadSet reads) {
        DefaultSourceAssignment assignment = assignmentByKeyspace.get(call.keyspace());
        if (assignment != null) {
            call.bySource().forEach((source, ranges) -> ranges.stream()
                    .map(assignment::indexOf)
                    .filter(rangeIndex -> rangeIndex >= 0)
                    .forEach(rangeIndex -> reads.addRead(rangeIndex, source)));
        }
    }

    /**
     * Returns the (token range, source node) pairs of a keyspace that each new node has streamed. A node that has
     * streamed nothing may be absent.
     */
    Map<String, RangeReadSet> readsByTarget(String keyspace) {
        return streamedReads.computeIfAbsent(keyspace, ignored -> new HashMap<>());
    }

    RangeReadSet readsOfTarget(String target, String keyspace) {
        return readsByTarget(keyspace).computeIfAbsent(target, ignored -> emptyReadSet(target, keyspace));
    }

    private RangeReadSet emptyReadSet(String target, String keyspace) {
        DefaultSourceAssignment assignment = assignmentByKeyspace.get(keyspace);
        return new RangeReadSet(assignment == null ? DefaultNodeReads.NONE : assignment.readsOf(target));
    }

    void rememberReads(RebuildCall call, RangeReadSet reads) {
        readsByCall.put(call, reads);
    }

    RangeReadSet readsOfCall(RebuildCall call) {
        return readsByCall.computeIfAbsent(call, ignored -> {
            RangeReadSet reads = emptyReadSet(call.target(), call.keyspace());
            addCallReads(call, reads);
            return reads;
        });
    }

    /**
     * Encodes a rebuild call for storage. {@link #decodeCall} can read the result for as long as the ring is unchanged.
     */
    public Map<String, String> encodeCall(RebuildCall call) {
        return readsOfCall(call).encode();
    }

    /** Decodes a stored JMX {@code rebuild} call, or returns empty if the ring has changed since it was stored. */
    public Optional<RebuildCall> decodeCall(
            String target, String keyspace, Map<String, String> reads, StoredStreamedRanges stored) {
        return findMatchingAssignment(keyspace, stored).map(assignment -> {
            Map<String, List<TokenRange>> bySource = new TreeMap<>();
            RangeReadSet readSet = RangeReadSet.decode(assignment.readsOf(target), reads);
            readSet.groupBySource()
                    .forEach((source, ranges) -> bySource.put(
                            source,
                            Arrays.stream(ranges)
                                    .mapToObj(range ->
                                            assignment.ranges().get(range).range())
                                    .toList()));
            RebuildCall call = new RebuildCall(target, keyspace, bySource);
            readsByCall.put(call, readSet);
            return call;
        });
    }
}
