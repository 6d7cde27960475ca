package io.convoy.engine.cassandra.baseline;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The start times and hint counters of all nodes at one moment. Two snapshots show whether a replica may have
 * permanently missed a write between them. A replica normally receives a missed write later as a hint, unless the
 * coordinator has hints disabled, has stopped storing hints for that replica (which it counts), or was restarted. Run
 * reports and the database call a snapshot a "mark".
 *
 * @param startTimes the start time of each node's process, by host id; nodes that did not respond are left out
 * @param lostHints the number of hints that were not stored for a node, by its address
 * @param keepsHints whether every node stores hints
 * @param nodes the counters of each node that responded, by host id; empty in snapshots of older Convoy releases
 */
public record HintLossSnapshot(
        Instant at,
        @JsonProperty("started") Map<String, Long> startTimes,
        @JsonProperty("abandoned") Map<String, Long> lostHints,
        boolean keepsHints,

        Optional<Map<String, NodeCounters>> nodes) {

    /**
     * One node's counters since its start.
     *
     * @param lostHints the number of hints that it did not store, by the address of their target
     * @param storageId see {@link NodeHintCounts#readStorageId}
     * @param clientWrites the writes to applications' keyspaces that it has coordinated
     */
    public record NodeCounters(
            String address,
            String datacenter,
            long startMillis,
            Map<String, Long> lostHints,
            boolean keepsHints,
            long undelivered,
            Optional<Long> storageId,
            Optional<Long> clientWrites) {

        public NodeCounters {

            lostHints = Map.copyOf(lostHints);
        }

        /** The storage id is the time of the node's first start, in microseconds. */
        Optional<Instant> findFirstStart() {
            return storageId.map(micros -> Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
        }

        boolean isSameProcess(NodeCounters other) {
            return startMillis == other.startMillis;
        }
    }

    public HintLossSnapshot {
        nodes = nodes.map(Map::copyOf);
        startTimes = Map.copyOf(startTimes);
        lostHints = Map.copyOf(lostHints);
    }

    /**
     * Combines the counters of the nodes.
     *
     * @param isComplete whether every node has responded
     */
    public static HintLossSnapshot of(Instant at, Map<String, NodeCounters> nodes, boolean isComplete) {
        Map<String, Long> startTimes = new HashMap<>();
        Map<String, Long> lostHints = new HashMap<>();

        nodes.forEach((hostId, node) -> {
            startTimes.put(hostId, node.startMillis());
            node.lostHints().forEach((target, count) -> lostHints.merge(target, count, Long::sum));
        });
        return new HintLossSnapshot(
                at,
                startTimes,
                lostHints,
                isComplete && nodes.values().stream().allMatch(NodeCounters::keepsHints),
                Optional.of(nodes));
    }

    /** Lists the nodes that responded. */
    public List<String> listAddresses() {
        return countersByHostId().values().stream()
                .map(NodeCounters::address)
                .sorted()
                .toList();
    }

    Map<String, NodeCounters> countersByHostId() {
        return nodes.orElse(Map.of());
    }

    /** Returns the node's counters if they belong to the process with this start time. */
    Optional<NodeCounters> findProcess(String hostId, long startMillis) {
        return Optional.ofNullable(countersByHostId().get(hostId)).filter(node -> node.startMillis() == startMillis);
    }

    /** Returns whether the node answered when the snapshot was taken. */
    public boolean hasNode(String hostId) {
        return startTimes.containsKey(hostId);
    }

    /**
     * Returns the host ids of the nodes for which a peer has counted a dropped hint since the earlier snapshot. Peers
     * count by address, so an address that neither snapshot knows stands for every node.
     */
    Set<String> findTargetsOfLostHintsSince(HintLossSnapshot earlier) {
        Set<String> addresses = new HashSet<>();
        countersByHostId().forEach((hostId, node) -> {
            Map<String, Long> before = earlier.findProcess(hostId, node.startMillis())
                    .map(NodeCounters::lostHints)
                    .orElse(Map.of());
            node.lostHints().forEach((target, count) -> {
                if (count > before.getOrDefault(target, 0L)) {
                    addresses.add(target);
                }
            });
        });
        return toHostIds(addresses, earlier);
    }

    private Set<String> toHostIds(Set<String> addresses, HintLossSnapshot earlier) {
        Set<String> hostIds = new TreeSet<>();
        for (String address : addresses) {
            List<String> owners = Stream.of(this, earlier)
                    .flatMap(snapshot -> snapshot.countersByHostId().entrySet().stream())
                    .filter(node -> node.getValue().address().equals(address))
                    .map(Map.Entry::getKey)
                    .toList();
            hostIds.addAll(owners.isEmpty() ? startTimes.keySet() : owners);
        }
        return hostIds;
    }

    /** Returns whether every write that a replica has missed since the earlier snapshot was stored as a hint. */
    public boolean hasKeptAllHintsSince(HintLossSnapshot earlier) {
        return keepsHints
                && earlier.keepsHints
                && startTimes.equals(earlier.startTimes)
                && lostHints.entrySet().stream()
                        .allMatch(target -> target.getValue() <= earlier.lostHints.getOrDefault(target.getKey(), 0L));
    }
}
