package io.convoy.engine.cassandra.streams;

import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Assigns the source nodes from which each new node streams each token range while every source is up. All keyspaces
 * with the same replication share one assignment.
 *
 * <p>Computing it takes time proportional to the size of the ring, so it is done once for each ring. Each new node's
 * (range, source) pairs, called its default reads, are numbered, and the stored progress of a rebuild refers to them by
 * index. A <em>target</em> is the address of a new node.
 */
public final class DefaultSourceAssignment {

    private final ReplicaRing ring;
    private final RebuildNodes rebuildNodes;
    private final SourceSelectionCache selectionCache;
    private final Map<TokenRange, Integer> indexByRange = new HashMap<>();
    private final Map<String, DefaultNodeReads> readsByTarget = new HashMap<>();
    private final Map<String, RangeReadSet> fullReadSets = new ConcurrentHashMap<>();
    private final Map<String, KeyspaceRebuildWork.Reassignment> reassignments = new ConcurrentHashMap<>();
    private final List<QuorumCover> covers = new ArrayList<>();
    private final Map<String, BitSet> rangesBySource = new HashMap<>();
    private final BitSet unreadableRanges = new BitSet();
    private final double[] shares;
    private final String fingerprint;

    public DefaultSourceAssignment(ReplicaRing ring, RebuildNodes rebuildNodes) {
        this(ring, rebuildNodes, new SourceSelectionCache());
    }

    /**
     * Creates the assignment with an existing cache.
     *
     * @param selectionCache a cache that must only have been used for rings with the same replication factors as {@code
     *     ring}
     */
    DefaultSourceAssignment(ReplicaRing ring, RebuildNodes rebuildNodes, SourceSelectionCache selectionCache) {
        this.selectionCache = selectionCache;
        this.ring = ring;
        this.rebuildNodes = rebuildNodes;
        this.shares = RangeShares.computeShares(ring.ranges());
        rebuildNodes.targets().forEach(target -> readsByTarget.put(target, new DefaultNodeReads()));
        StringBuilder fingerprintInput = new StringBuilder();
        for (int range = 0; range < ring.ranges().size(); range++) {
            assignRange(range, fingerprintInput);
        }
        this.fingerprint = Digest.of(fingerprintInput.toString()).brief();
    }

    /**
     * Chooses the source replicas from which the new replicas stream one range while all sources are up, and records
     * these pairs as the default reads.
     *
     * <p>The {@code QuorumCover} holds the range's old and new replicas, and decides which choices preserve every write
     * made at quorum. A pair is encoded as the bit {@code target * sourceCount + source}, where {@code target} and
     * {@code source} are indexes into the cover's replica lists.
     */
    private void assignRange(int range, StringBuilder fingerprintInput) {
        OwnedRange ownedRange = ring.ranges().get(range);
        indexByRange.put(ownedRange.range(), range);
        QuorumCover cover = ring.createQuorumCover(ownedRange, rebuildNodes);
        covers.add(cover);
        cover.sources().forEach(source -> rangesBySource
                .computeIfAbsent(source, ignored -> new BitSet())
                .set(range));
        Optional<BitSet> chosenReads =
                selectionCache.selectReads(cover, rebuildNodes.racks(), rebuildNodes.sources(), new BitSet());
        fingerprintInput
                .append(ownedRange.range())
                .append(ownedRange.replicas())
                .append(chosenReads);
        if (chosenReads.isEmpty()) {
            unreadableRanges.set(range);
            return;
        }
        int sourceCount = cover.sources().size();
        chosenReads.get().stream().forEach(read -> readsOf(cover.targets().get(read / sourceCount))
                .addRead(range, cover.sources().get(read % sourceCount), shares[range]));
    }

    public boolean matchesNodes(RebuildNodes currentNodes) {
        return rebuildNodes.equals(currentNodes);
    }

    /**
     * Returns a digest of the assignment. Stored progress refers to (range, source) pairs by index, and the digest
     * changes whenever an index would refer to a different pair.
     */
    String fingerprint() {
        return fingerprint;
    }

    public List<OwnedRange> ranges() {
        return ring.ranges();
    }

    /** Returns the cache of the latest reassignment of each keyspace. */
    Map<String, KeyspaceRebuildWork.Reassignment> reassignments() {
        return reassignments;
    }

    QuorumCover coverOf(int range) {
        return covers.get(range);
    }

    /** Returns the indexes of the ranges of which this source is a replica. The caller must not modify the result. */
    BitSet rangesOn(String source) {
        return rangesBySource.getOrDefault(source, new BitSet());
    }

    ReplicaRing ring() {
        return ring;
    }

    RebuildNodes rebuildNodes() {
        return rebuildNodes;
    }

    DefaultNodeReads readsOf(String target) {
        return readsByTarget.getOrDefault(target, DefaultNodeReads.NONE);
    }

    /**
     * Returns all (range, source) pairs that this new node streams while every source is up. The caller must not modify
     * the result.
     */
    RangeReadSet fullReadSetOf(String target) {
        return fullReadSets.computeIfAbsent(target, ignored -> RangeReadSet.ofAllDefaults(readsOf(target)));
    }

    /**
     * Returns the indexes of the token ranges that cannot be streamed safely even when all sources are up, because they
     * have too few replicas in the source datacenter.
     */
    BitSet unreadableRanges() {
        return unreadableRanges;
    }

    /** Returns the index of a range in the ring, or -1 if there is no such range. */
    int indexOf(TokenRange range) {
        return indexByRange.getOrDefault(range, -1);
    }

    /** Returns the fraction of a keyspace's rows that lies in this range. */
    double shareOf(int range) {
        return shares[range];
    }

    /**
     * Chooses again which source replicas each new replica streams one range from, using the sources that are up. The
     * result has one bit for each (new replica, source replica) pair, and includes the pairs already streamed. It is
     * empty if too many sources are down.
     */
    Optional<BitSet> selectReads(QuorumCover cover, Set<String> liveSources, BitSet completedReads) {
        return selectionCache.selectReads(cover, rebuildNodes.racks(), liveSources, completedReads);
    }
}
