package io.convoy.engine.cassandra.baseline;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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
 * @param writes the number of coordinated writes, by {@link #writesKey}; empty in snapshots of older Convoy releases
 * @param undelivered hints written minus hints delivered, by the datacenter that wrote them; empty in snapshots of
 *     older Convoy releases
 * @param nodes the counters of each node that responded, by host id; empty in snapshots of older Convoy releases
 */
public record HintLossSnapshot(
        Instant at,
        @JsonProperty("started") Map<String, Long> startTimes,
        @JsonProperty("abandoned") Map<String, Long> lostHints,
        boolean keepsHints,
        Optional<Map<String, Long>> writes,
        Optional<Map<String, Long>> undelivered,
        Optional<Map<String, NodeCounters>> nodes) {

    /**
     * One node's counters since its start.
     *
     * @param lostHints the number of hints that it did not store, by the address of their target
     * @param storageId see {@link NodeHintCounts#readStorageId}
     * @param clientWrites the writes to applications' keyspaces that it has coordinated
     * @param hintsForAbsentNodes the hints that it has written for addresses that the reading did not ask, such as former members
     */
    public record NodeCounters(
            String address,
            String datacenter,
            long startMillis,
            Map<String, Long> lostHints,
            boolean keepsHints,
            long undelivered,
            Optional<Long> storageId,
            Optional<Long> clientWrites,
            Optional<Map<String, Long>> hintsForAbsentNodes) {

        public NodeCounters {
            hintsForAbsentNodes = hintsForAbsentNodes.map(Map::copyOf);
            lostHints = Map.copyOf(lostHints);
        }

        private NodeCounters withoutTargets(Collection<String> addresses) {
            Map<String, Long> remaining = new HashMap<>(lostHints);
            addresses.forEach(remaining::remove);
            return new NodeCounters(
                    address,
                    datacenter,
                    startMillis,
                    remaining,
                    keepsHints,
                    undelivered,
                    storageId,
                    clientWrites,
                    hintsForAbsentNodes);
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
        writes = writes.map(Map::copyOf);
        undelivered = undelivered.map(Map::copyOf);
    }

    /**
     * Combines the counters of the nodes.
     *
     * @param isComplete whether every node has responded
     */
    public static HintLossSnapshot of(
            Instant at, Map<String, NodeCounters> nodes, Map<String, Long> writes, boolean isComplete) {
        Map<String, Long> startTimes = new HashMap<>();
        Map<String, Long> lostHints = new HashMap<>();
        Map<String, Long> undelivered = new HashMap<>();
        nodes.forEach((hostId, node) -> {
            startTimes.put(hostId, node.startMillis());
            node.lostHints().forEach((target, count) -> lostHints.merge(target, count, Long::sum));
            undelivered.merge(node.datacenter(), node.undelivered(), Long::sum);
        });
        return new HintLossSnapshot(
                at,
                startTimes,
                lostHints,
                isComplete && nodes.values().stream().allMatch(NodeCounters::keepsHints),
                Optional.of(writes),
                Optional.of(undelivered),
                Optional.of(nodes));
    }

    public HintLossSnapshot withTime(Instant time) {
        return new HintLossSnapshot(time, startTimes, lostHints, keepsHints, writes, undelivered, nodes);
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

    /** Returns false only if the datacenter's nodes have counted no client's write since their start. */
    public boolean mayHaveCoordinatedWrites(String datacenter) {
        return countersByHostId().values().stream()
                .anyMatch(node -> node.datacenter().equals(datacenter)
                        && !node.clientWrites().equals(Optional.of(0L)));
    }

    Map<String, Long> startTimesIn(String datacenter) {
        Map<String, Long> result = new HashMap<>(startTimes);
        countersByHostId().forEach((hostId, node) -> {
            if (!node.datacenter().equals(datacenter)) {
                result.remove(hostId);
            }
        });
        return result;
    }

    public static String writesKey(String datacenter, String keyspace) {
        return datacenter + "/" + keyspace;
    }

    /** Returns whether the node answered when the snapshot was taken. */
    public boolean hasNode(String hostId) {
        return startTimes.containsKey(hostId);
    }

    /**
     * Returns the addresses of the nodes for which hints were dropped since an earlier snapshot, so that they may lack
     * writes. Returns an empty Optional if any node may lack writes, because a node was restarted or does not store
     * hints.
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

    /**
     * Returns by how much restarts since the earlier snapshot have raised the count of undelivered hints outside a
     * datacenter. A node's count is negative once it has delivered the hints of its previous process.
     */
    public long countDeliveriesResetSince(HintLossSnapshot earlier, String ignoredDatacenter) {
        return countResetDeliveries(earlier, datacenter -> !datacenter.equals(ignoredDatacenter));
    }

    /** Returns whether a process outside a datacenter has ended since the earlier snapshot. */
    public boolean hasRestartSince(HintLossSnapshot earlier, String ignoredDatacenter) {
        return streamEndedProcesses(earlier).anyMatch(node -> !node.datacenter().equals(ignoredDatacenter));
    }

    private long countResetDeliveries(HintLossSnapshot earlier, Predicate<String> datacenters) {
        return streamEndedProcesses(earlier)
                .filter(node -> datacenters.test(node.datacenter()))
                .mapToLong(node -> Math.max(0, -node.undelivered()))
                .sum();
    }

    private Stream<NodeCounters> streamEndedProcesses(HintLossSnapshot earlier) {
        return earlier.countersByHostId().entrySet().stream()
                .filter(node -> findProcess(node.getKey(), node.getValue().startMillis())
                        .isEmpty())
                .map(Map.Entry::getValue);
    }

    /** Returns whether every write that a replica has missed since the earlier snapshot was stored as a hint. */
    public boolean hasKeptAllHintsSince(HintLossSnapshot earlier) {
        return findNodesMissingWritesSince(earlier).filter(Set::isEmpty).isPresent();
    }

    Optional<Long> countWrites(String datacenter, String keyspace) {
        return writes.map(counts -> counts.getOrDefault(writesKey(datacenter, keyspace), 0L));
    }

    /**
     * Returns whether the number of hints that the datacenter has written but not delivered has grown since the earlier
     * snapshot. This reveals hints that Cassandra does not list as pending: those that expired, were truncated, or are
     * in the open file of a node whose hint delivery is paused.
     */
    public boolean hasMoreUndeliveredHints(HintLossSnapshot earlier, String datacenter) {
        return countUndelivered(datacenter)
                > earlier.countUndelivered(datacenter) + countResetDeliveries(earlier, datacenter::equals);
    }

    private long countUndelivered(String datacenter) {
        return undelivered.map(counts -> counts.getOrDefault(datacenter, 0L)).orElse(0L);
    }

    /**
     * Returns the baseline that a partial comparison stores. Such a comparison covers neither the hints that have gone
     * undelivered since {@code earlier}, nor the restarts that matter only in the other direction. The copy therefore
     * keeps the earlier start times and the lower counts, so that a later check still notices both.
     */
    public HintLossSnapshot withOpenRisksSince(HintLossSnapshot earlier) {
        Map<String, Long> lowest = new HashMap<>(undelivered.orElse(Map.of()));
        lowest.replaceAll((datacenter, count) -> Math.min(count, earlier.countUndelivered(datacenter)));
        Map<String, Long> earlierStarts = new HashMap<>(startTimes);
        earlierStarts.replaceAll(earlier.startTimes::getOrDefault);
        return new HintLossSnapshot(at, earlierStarts, lostHints, keepsHints, writes, Optional.of(lowest), nodes);
    }

    /**
     * Returns a copy without the given nodes, which are down and whose loss an operator has accepted.
     *
     * <p>If this snapshot included any of them, its counts of lost hints and of writes are reset to zero. These counts
     * are sums over all nodes, so the removed nodes' share is unknown. Leaving that share in could hide later increases
     * on the remaining nodes.
     */
    public HintLossSnapshot withoutNodes(Collection<String> hostIds, Collection<String> addresses) {
        Map<String, Long> remainingStartTimes = new HashMap<>(startTimes);
        hostIds.forEach(remainingStartTimes::remove);
        Optional<Map<String, NodeCounters>> remainingNodes = nodes.map(all -> all.entrySet().stream()
                .filter(node -> !hostIds.contains(node.getKey()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, node -> node.getValue().withoutTargets(addresses))));
        if (remainingStartTimes.size() < startTimes.size()) {
            return new HintLossSnapshot(
                    at, remainingStartTimes, Map.of(), keepsHints, Optional.of(Map.of()), undelivered, remainingNodes);
        }
        Map<String, Long> remainingLostHints = new HashMap<>(lostHints);
        addresses.forEach(remainingLostHints::remove);
        return new HintLossSnapshot(
                at, remainingStartTimes, remainingLostHints, keepsHints, writes, undelivered, remainingNodes);
    }
}
