package io.convoy.engine.cassandra.clients;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The clients and the request counters of one node. The counters cover only the keyspaces of applications.
 *
 * @param startMillis when the node's process started, in epoch milliseconds
 * @param reads the single-partition reads by {@code keyspace.table}; {@code scans} and {@code writes} are keyed the
 *     same way
 * @param conditionalWrites the conditional writes that the node has coordinated, in any keyspace
 * @param prepares the Paxos rounds in which the node was a replica, by keyspace
 * @param ambiguousWrites present if the node does not count writes by table, as in Cassandra 3.11: the writes at those
 *     consistency levels that Cassandra also uses itself. {@code writes} then has all others under {@link #ANY_TABLE}.
 */
record NodeSample(
        Instant taken,
        long startMillis,
        Map<String, Long> reads,
        Map<String, Long> scans,
        Map<String, Long> writes,
        long conditionalWrites,
        Map<String, Long> prepares,
        List<ConnectedClient> clients,
        Optional<Long> ambiguousWrites) {

    static final String ANY_TABLE = "writes to unknown tables";

    NodeSample {
        reads = Map.copyOf(reads);
        scans = Map.copyOf(scans);
        writes = Map.copyOf(writes);
        prepares = Map.copyOf(prepares);
        clients = List.copyOf(clients);
    }

    /**
     * Returns a baseline with zero counters and no clients, as at the node's start. It keeps this sample's timestamp
     * instead of using the node's start time, because the node's clock may differ from Convoy's.
     */
    NodeSample withZeroCounters() {
        return new NodeSample(
                taken,
                startMillis,
                Map.of(),
                Map.of(),
                Map.of(),
                0,
                Map.of(),
                List.of(),
                ambiguousWrites.map(count -> 0L));
    }

    /** The ambiguous writes fall by one while the node revokes a dropped table's permissions. Their return is no request. */
    NodeSample toBaselineAfter(NodeSample previous) {
        Optional<Long> baseline = ambiguousWrites.map(
                count -> startMillis == previous.startMillis && count < previous.ambiguousWrites.orElse(count)
                        ? count + 1
                        : count);
        return new NodeSample(taken, startMillis, reads, scans, writes, conditionalWrites, prepares, clients, baseline);
    }

    /** Returns whether the counters may include requests from before this time, according to the node's clock. */
    boolean hasStartedBefore(Instant time) {
        return startMillis < time.toEpochMilli();
    }

    Optional<ConnectedClient> findClient(String name) {
        return clients.stream().filter(client -> client.name().equals(name)).findFirst();
    }
}
