package io.convoy.engine.cassandra.ring;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.StorageService;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that all live nodes have the same schema version, by asking each node directly. */
public final class SchemaAgreement {

    /** Cassandra 4.1 does not repeat a request for the schema whose answer was lost, so waiting may never end. */
    public static final String REMEDY =
            "If they still differ after three minutes without a network fault, restart the nodes that lack the change, one at a time";

    private final CassandraConnections connections;

    public SchemaAgreement(CassandraConnections connections) {
        this.connections = connections;
    }

    /** Describes why schema agreement cannot be confirmed, or returns empty if all live nodes agree. */
    public Optional<String> findDisagreement(ClusterConnections clusterConnections, Ring ring) {
        GossipView gossip = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections);
        if (!gossip.isKnown()) {
            return Optional.of("no node answers JMX, so the schema versions are not known");
        }
        List<String> cutOff = listCutOffNodes(
                gossip.liveNodes(),
                NodeResponses.queryAll(
                                ring.addresses().stream()
                                        .filter(address -> !gossip.liveNodes().contains(address))
                                        .toList(),
                                address -> clusterConnections
                                        .storageService(address)
                                        .readNodeState(),
                                connections.executor())
                        .results());
        if (!cutOff.isEmpty()) {
            return Optional.of("running nodes are cut off from the others and would miss a schema change: "
                    + String.join(", ", cutOff) + ". Restore the connection, or stop them");
        }
        NodeResponses<String> versions = NodeResponses.queryAll(
                ring.addresses().stream().filter(gossip.liveNodes()::contains).toList(),
                address -> clusterConnections.storageService(address).schemaVersion(),
                connections.executor());
        if (!versions.failures().isEmpty()) {
            return Optional.of("no answer about the schema from "
                    + String.join(", ", versions.failures().keySet()));
        }
        Map<String, String> nodesByVersion = new TreeMap<>();
        versions.results()
                .forEach((address, version) ->
                        nodesByVersion.merge(version, address, (first, second) -> first + ", " + second));
        return nodesByVersion.size() <= 1
                ? Optional.empty()
                : Optional.of(nodesByVersion.entrySet().stream()
                        .map(entry -> entry.getKey() + " on " + entry.getValue())
                        .collect(Collectors.joining("; ", "schema versions differ: ", ". " + REMEDY)));
    }

    /** Returns the nodes that seem down, but run and see the others down in turn. They may still coordinate writes. */
    static List<String> listCutOffNodes(
            Collection<String> liveNodes, Map<String, StorageService.NodeState> seeminglyDown) {
        return seeminglyDown.entrySet().stream()
                .filter(node -> node.getValue().mode().equals("NORMAL")
                        && !node.getValue().liveNodes().containsAll(liveNodes))
                .map(Map.Entry::getKey)
                .toList();
    }
}
