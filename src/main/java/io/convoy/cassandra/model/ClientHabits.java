package io.convoy.cassandra.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The consistency levels and lightweight transactions that a cluster's clients use, derived from the nodes' counters.
 *
 * @param interval the time between the two compared samples; zero if there is only one sample so far
 * @param recentCounts the requests between the samples, by the address of each node that is in both
 * @param totalCounts the requests since each node started
 * @param tools the tools whose keyspaces are ignored
 */
public record ClientHabits(
        Duration over, Map<String, RequestCounts> lately, Map<String, RequestCounts> everything, KnownTools tools) {

    public static final ClientHabits UNKNOWN = new ClientHabits(Duration.ZERO, Map.of(), Map.of());

    /** The placeholder keyspace for transactions that no replica has counted. It is not a valid keyspace name. */
    public static final String UNKNOWN_KEYSPACE = "unknown-keyspace";

    public ClientHabits {
        lately = Map.copyOf(lately);
        everything = Map.copyOf(everything);
    }

    public ClientHabits(Duration over, Map<String, RequestCounts> lately, Map<String, RequestCounts> everything) {
        this(over, lately, everything, KnownTools.NONE);
    }

    /**
     * Computes the usage from two samples that are {@code interval} apart. A node that is missing from either sample
     * has no recent counts.
     */
    public static ClientHabits between(
            Map<String, RequestCounts> earlier, Map<String, RequestCounts> now, Duration over) {
        Map<String, RequestCounts> lately = new TreeMap<>();
        earlier.forEach((node, before) ->
                Optional.ofNullable(now.get(node)).ifPresent(counts -> lately.put(node, counts.since(before))));
        return new ClientHabits(over, lately, now);
    }

    public ClientHabits without(KnownTools known) {
        return new ClientHabits(over, lately, everything, known);
    }

    public boolean isKnown() {
        return !over.isZero();
    }

    /** Returns the requests per minute at this level, by node. Nodes without such requests are left out. */
    public Map<String, Long> perMinute(CrossingLevel level) {
        long ofTools = mostTransactionsOfTools(level, lately);
        Map<String, Long> nodes = new TreeMap<>(AddressOrder.BY_NUMBER);
        lately.forEach((node, counts) -> {
            long requests = counts.at(level, tools) - ofTools;
            if (requests > 0) {
                nodes.put(node, Math.max(1, requests * 60_000 / Math.max(1, over.toMillis())));
            }
        });
        return nodes;
    }

    /**
     * Returns whether an application has used this level since a node started, for example a job that is not running
     * now.
     */
    public boolean wasUsed(CrossingLevel level) {
        long ofTools = mostTransactionsOfTools(level, everything);
        return everything.values().stream().anyMatch(counts -> counts.atSinceStart(level, tools) > ofTools);
    }

    /**
     * Returns an upper bound for the tools' transactions. Coordinators do not count transactions by keyspace, but at
     * least one replica counts a prepare for each.
     */
    private long mostTransactionsOfTools(CrossingLevel level, Map<String, RequestCounts> nodes) {
        if (level != CrossingLevel.SERIAL) {
            return 0;
        }
        Map<String, Long> prepares = sumPrepares(nodes);
        if (!prepares.isEmpty() && prepares.keySet().stream().noneMatch(tools::isUserKeyspace)) {
            return Long.MAX_VALUE;
        }
        return tools.keyspaces().stream()
                .mapToLong(keyspace -> prepares.getOrDefault(keyspace, 0L))
                .sum();
    }

    /** Returns the sorted application keyspaces that have had a lightweight transaction since a node started. */
    public List<String> transactionKeyspaces() {
        Map<String, Long> prepares = sumPrepares(everything);
        if (prepares.isEmpty() && everything.values().stream().anyMatch(counts -> counts.transactions() > 0)) {
            return List.of(UNKNOWN_KEYSPACE);
        }
        return prepares.keySet().stream().filter(tools::isUserKeyspace).toList();
    }

    /**
     * Returns the Paxos rounds that the replicas of each keyspace have counted since they started, including the
     * keyspaces of tools.
     */
    public Map<String, Long> prepares() {
        return sumPrepares(everything);
    }

    private static Map<String, Long> sumPrepares(Map<String, RequestCounts> nodes) {
        Map<String, Long> prepares = new TreeMap<>();
        nodes.values().forEach(counts -> counts.preparesByKeyspace()
                .forEach((keyspace, count) -> prepares.merge(keyspace, count, Long::sum)));
        return prepares;
    }
}
