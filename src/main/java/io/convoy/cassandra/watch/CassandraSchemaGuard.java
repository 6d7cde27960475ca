package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.ring.Guardrails;
import io.convoy.cassandra.ring.Ring;
import io.convoy.hooks.freeze.NodeGuard;
import io.convoy.hooks.freeze.SchemaGuard;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Enforces a schema freeze by setting the guardrails on every node, because each coordinator applies only its own. */
@Singleton
public final class CassandraSchemaGuard implements SchemaGuard {

    private final CassandraConnections links;

    public CassandraSchemaGuard(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public boolean guards(Cluster cluster) {
        return cluster.kind() == ClusterKind.CASSANDRA;
    }

    @Override
    public List<NodeGuard> enforce(Cluster cluster) {
        return onEveryNode(cluster, Guardrails::enforce);
    }

    @Override
    public List<NodeGuard> restore(Cluster cluster, List<NodeGuard.Setting> originals) {
        ClusterConnections link = links.to(cluster);
        return onEveryNode(link, address -> new Guardrails(link.jmxNode(address))
                .restore(originals.stream()
                        .filter(setting -> setting.node().equals(address))
                        .toList()));
    }

    @Override
    public List<NodeGuard> look(Cluster cluster) {
        return onEveryNode(cluster, Guardrails::look);
    }

    private List<NodeGuard> onEveryNode(Cluster cluster, Function<Guardrails, NodeGuard> act) {
        ClusterConnections link = links.to(cluster);
        return onEveryNode(link, address -> act.apply(new Guardrails(link.jmxNode(address))));
    }

    private List<NodeGuard> onEveryNode(ClusterConnections link, Function<String, NodeGuard> act) {
        Ring ring = Ring.of(link);
        NodeAnswers<NodeGuard> answers = NodeAnswers.ask(ring.addresses(), act, links.threads());
        return ring.addresses().stream()
                .map(address ->
                        Optional.ofNullable(answers.given().get(address)).orElseGet(() -> silent(address, answers)))
                .toList();
    }

    private static NodeGuard silent(String address, NodeAnswers<NodeGuard> answers) {
        return new NodeGuard(
                address, false, List.of(), Optional.ofNullable(answers.silent().get(address)));
    }
}
