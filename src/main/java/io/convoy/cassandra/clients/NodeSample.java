package io.convoy.cassandra.clients;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The clients and the request counters of one node. The counters cover the keyspaces of applications only.
 *
 * @param startMillis when its process started
 * @param reads of single partitions, by {@code keyspace.table}, like {@code scans} and {@code writes}
 * @param conditionalWrites those that it has coordinated, in any keyspace
 * @param prepares the Paxos rounds in which it was a replica, by keyspace
 */
record NodeSample(
        Instant taken,
        long startMillis,
        Map<String, Long> reads,
        Map<String, Long> scans,
        Map<String, Long> writes,
        long conditionalWrites,
        Map<String, Long> prepares,
        List<ConnectedClient> clients) {

    NodeSample {
        reads = Map.copyOf(reads);
        scans = Map.copyOf(scans);
        writes = Map.copyOf(writes);
        prepares = Map.copyOf(prepares);
        clients = List.copyOf(clients);
    }

    /** The counters with which the same process began. Its time is this sample's, because the node's clock is not Convoy's. */
    NodeSample atStart() {
        return new NodeSample(taken, startMillis, Map.of(), Map.of(), Map.of(), 0, Map.of(), List.of());
    }

    Optional<ConnectedClient> findClient(String name) {
        return clients.stream().filter(client -> client.name().equals(name)).findFirst();
    }
}
