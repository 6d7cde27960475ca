package io.convoy.lab.cassandraclients;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The name and replication of a keyspace that the lab creates. */
public sealed interface KeyspaceLayout {

    String name();

    /** Returns the replication map in the syntax of {@code CREATE KEYSPACE}. */
    String replicationClause();

    /** Returns the number of replicas of each row across all datacenters. */
    int totalReplicas();

    default String createStatement() {
        return "CREATE KEYSPACE IF NOT EXISTS " + name() + " WITH replication = " + replicationClause();
    }

    static KeyspaceLayout inDatacenter(String name, String datacenter, int replicationFactor) {
        return new NetworkTopology(name, Map.of(datacenter, replicationFactor));
    }

    /** A keyspace that uses {@code NetworkTopologyStrategy}, with a replication factor for each datacenter. */
    record NetworkTopology(String name, Map<String, Integer> replicationFactors) implements KeyspaceLayout {

        public NetworkTopology {
            replicationFactors = java.util.Collections.unmodifiableMap(new TreeMap<>(replicationFactors));
        }

        @Override
        public String replicationClause() {
            return replicationFactors.entrySet().stream()
                    .map(entry -> ", '" + entry.getKey() + "': " + entry.getValue())
                    .collect(Collectors.joining("", "{'class': 'NetworkTopologyStrategy'", "}"));
        }

        @Override
        public int totalReplicas() {
            return replicationFactors.values().stream()
                    .mapToInt(Integer::intValue)
                    .sum();
        }
    }

    /** A keyspace that uses {@code SimpleStrategy}, as many old clusters still do. */
    record Simple(String name, int replicationFactor) implements KeyspaceLayout {

        @Override
        public String replicationClause() {
            return "{'class': 'SimpleStrategy', 'replication_factor': " + replicationFactor + "}";
        }

        @Override
        public int totalReplicas() {
            return replicationFactor;
        }
    }
}
