package io.convoy.cassandra.model;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * At which consistency levels a cluster's clients work, and where they use lightweight transactions, by the counters of its nodes.
 *
 * @param over how long lay between the two samples that were compared; zero where there is only one as yet
 * @param lately what came in between, by the address of each node that both have
 * @param everything since each node was started
 * @param tools whose keyspaces are left out
 */
public record ClientHabits(
        Duration over, Map<String, RequestCounts> lately, Map<String, RequestCounts> everything, KnownTools tools) {

    public static final ClientHabits UNKNOWN = new ClientHabits(Duration.ZERO, Map.of(), Map.of());

    /** Stands for the keyspace of transactions that no replica remembers. No keyspace can have this name. */
    public static final String UNKNOWN_KEYSPACE = "unknown-keyspace";

    public ClientHabits {
        lately = Map.copyOf(lately);
        everything = Map.copyOf(everything);
    }

    public ClientHabits(Duration over, Map<String, RequestCounts> lately, Map<String, RequestCounts> everything) {
        this(over, lately, everything, KnownTools.NONE);
    }

    /** What two samples say, taken so long after each other; a node that one of them lacks says nothing of the time between. */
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

    /** Requests a minute at this level, by node; those without any are left out. */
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

    /** Whether an application has used this level since a node was started, for example a job that is not running now. */
    public boolean wasUsed(CrossingLevel level) {
        long ofTools = mostTransactionsOfTools(level, everything);
        return everything.values().stream().anyMatch(counts -> counts.atSinceStart(level, tools) > ofTools);
    }

    /** A coordinator does not count transactions by keyspace, but each one is prepared by at least one replica. */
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

    /** The keyspaces of applications that have had a lightweight transaction since a node was started, sorted. */
    public List<String> transactionKeyspaces() {
        Map<String, Long> prepares = sumPrepares(everything);
        if (prepares.isEmpty() && everything.values().stream().anyMatch(counts -> counts.transactions() > 0)) {
            return List.of(UNKNOWN_KEYSPACE);
        }
        return prepares.keySet().stream().filter(tools::isUserKeyspace).toList();
    }

    /** How many Paxos rounds the replicas of each keyspace have counted since they were started, tools included. */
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
