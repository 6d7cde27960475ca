package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeResponses;
import io.convoy.cassandra.ring.Guardrails;
import io.convoy.cassandra.ring.Ring;
import io.convoy.hooks.freeze.NodeGuardrails;
import io.convoy.hooks.freeze.SchemaGuard;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Blocks schema changes during a migration by setting Cassandra's guardrails over JMX. They are set on every node,
 * because a node checks a statement only against its own guardrails.
 */
@Singleton
public final class CassandraSchemaGuard implements SchemaGuard {

    private final CassandraConnections connections;

    public CassandraSchemaGuard(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean supportsCluster(Cluster cluster) {
        return cluster.kind() == ClusterKind.CASSANDRA;
    }

    @Override
    public List<NodeGuardrails> enforce(Cluster cluster) {
        return applyToEveryNode(cluster, Guardrails::enforce);
    }

    @Override
    public List<NodeGuardrails> restore(Cluster cluster, List<NodeGuardrails.GuardrailSetting> originals) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        return applyToEveryNode(clusterConnections, address -> new Guardrails(clusterConnections.jmxNode(address))
                .restoreOriginals(originals.stream()
                        .filter(setting -> setting.node().equals(address))
                        .toList()));
    }

    @Override
    public List<NodeGuardrails> readGuardrails(Cluster cluster) {
        return applyToEveryNode(cluster, Guardrails::readState);
    }

    private List<NodeGuardrails> applyToEveryNode(Cluster cluster, Function<Guardrails, NodeGuardrails> action) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        return applyToEveryNode(
                clusterConnections, address -> action.apply(new Guardrails(clusterConnections.jmxNode(address))));
    }

    private List<NodeGuardrails> applyToEveryNode(
            ClusterConnections clusterConnections, Function<String, NodeGuardrails> action) {
        Ring ring = Ring.of(clusterConnections);
        NodeResponses<NodeGuardrails> responses =
                NodeResponses.queryAll(ring.addresses(), action, connections.executor());
        return ring.addresses().stream()
                .map(address -> Optional.ofNullable(responses.results().get(address))
                        .orElseGet(() -> unreachableResult(address, responses)))
                .toList();
    }

    private static NodeGuardrails unreachableResult(String address, NodeResponses<NodeGuardrails> responses) {
        return new NodeGuardrails(
                address,
                false,
                List.of(),
                Optional.ofNullable(responses.failures().get(address)));
    }
}
