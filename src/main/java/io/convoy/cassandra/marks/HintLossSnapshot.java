package io.convoy.cassandra.marks;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The counters of all nodes at one moment that reveal whether writes can have been lost. Evidence texts call it a mark.
 * A replica that misses a write later receives it as a hint, unless the coordinator keeps no hints, has stopped storing
 * hints for that replica (which it counts), or was restarted.
 *
 * @param startTimes the start time of each node's process, by host id; nodes that did not respond are left out
 * @param lostHints the number of hints that were not stored for a node, by its address
 * @param keepsHints whether every node stores hints
 * @param writes the number of coordinated writes, by {@link #writesKey}; empty in snapshots of older releases
 * @param undelivered hints written minus hints delivered, by the datacenter that wrote them; empty in snapshots of
 *     older releases
 */
public record HintLossSnapshot(
        Instant at,
        @JsonProperty("started") Map<String, Long> startTimes,
        @JsonProperty("abandoned") Map<String, Long> lostHints,
        boolean keepsHints,
        Optional<Map<String, Long>> writes,
        Optional<Map<String, Long>> undelivered) {

    public HintLossSnapshot {
        startTimes = Map.copyOf(startTimes);
        lostHints = Map.copyOf(lostHints);
        writes = writes.map(Map::copyOf);
        undelivered = undelivered.map(Map::copyOf);
    }

    public HintLossSnapshot(Instant at, Map<String, Long> startTimes, Map<String, Long> lostHints, boolean keepsHints) {
        this(at, startTimes, lostHints, keepsHints, Optional.empty(), Optional.empty());
    }

    public static String writesKey(String datacenter, String keyspace) {
        return datacenter + "/" + keyspace;
    }

    /**
     * Returns the nodes that may have missed a write since an earlier snapshot, or an empty Optional if any node may
     * have.
     */
    public Optional<Set<String>> findNodesMissingWritesSince(HintLossSnapshot earlier) {
        if (!keepsHints || !earlier.keepsHints || !startTimes.equals(earlier.startTimes)) {
            return Optional.empty();
        }
        Set<String> affectedNodes = new TreeSet<>();
        lostHints.forEach((node, count) -> {
            if (count > earlier.lostHints.getOrDefault(node, 0L)) {
                affectedNodes.add(node);
            }
        });
        return Optional.of(affectedNodes);
    }

    /** Returns whether every write that a replica has missed since the earlier snapshot was stored as a hint. */
    public boolean hasKeptAllHintsSince(HintLossSnapshot earlier) {
        return findNodesMissingWritesSince(earlier).filter(Set::isEmpty).isPresent();
    }

    /**
     * Returns whether, since the earlier snapshot, no node has restarted and the datacenter has coordinated no write to
     * the keyspace.
     */
    public boolean hasNoWritesSince(HintLossSnapshot earlier, String datacenter, String keyspace) {
        return startTimes.equals(earlier.startTimes)
                && writes.isPresent()
                && countWrites(datacenter, keyspace).equals(earlier.countWrites(datacenter, keyspace));
    }

    private Optional<Long> countWrites(String datacenter, String keyspace) {
        return writes.map(counts -> counts.getOrDefault(writesKey(datacenter, keyspace), 0L));
    }

    /**
     * Returns whether the datacenter has more undelivered hints than in the earlier snapshot. If it lists no pending
     * hints, they have expired, were truncated, or are in the open file of a node whose delivery is paused, which
     * Cassandra does not list.
     */
    public boolean hasMoreUndeliveredHints(HintLossSnapshot earlier, String datacenter) {
        return countUndelivered(datacenter) > earlier.countUndelivered(datacenter);
    }

    private long countUndelivered(String datacenter) {
        return undelivered.map(counts -> counts.getOrDefault(datacenter, 0L)).orElse(0L);
    }

    /**
     * Returns a copy whose counts of undelivered hints do not exceed those of the earlier snapshot. A comparison that
     * relied on that snapshot has not checked the writes of hints that went missing since.
     */
    public HintLossSnapshot withUndeliveredCappedAt(HintLossSnapshot earlier) {
        Map<String, Long> lowest = new HashMap<>(undelivered.orElse(Map.of()));
        lowest.replaceAll((datacenter, count) -> Math.min(count, earlier.countUndelivered(datacenter)));
        return new HintLossSnapshot(at, startTimes, lostHints, keepsHints, writes, Optional.of(lowest));
    }

    /**
     * Returns a copy without the nodes whose loss an operator has accepted. Their share of a sum is unknown and could
     * hide as many later events on other nodes, so the sums are reset to zero if the snapshot included these nodes.
     */
    public HintLossSnapshot withoutNodes(Collection<String> hostIds, Collection<String> addresses) {
        Map<String, Long> remainingStartTimes = new HashMap<>(startTimes);
        hostIds.forEach(remainingStartTimes::remove);
        if (remainingStartTimes.size() < startTimes.size()) {
            return new HintLossSnapshot(
                    at, remainingStartTimes, Map.of(), keepsHints, Optional.of(Map.of()), undelivered);
        }
        Map<String, Long> remainingLostHints = new HashMap<>(lostHints);
        addresses.forEach(remainingLostHints::remove);
        return new HintLossSnapshot(at, remainingStartTimes, remainingLostHints, keepsHints, writes, undelivered);
    }
}
