package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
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
    public List<NodeGuardrails> enforce(Cluster cluster) {
        return onEveryNode(cluster, Guardrails::enforce);
    }

    @Override
    public List<NodeGuardrails> restore(Cluster cluster, List<NodeGuardrails.GuardrailSetting> originals) {
        ClusterConnections link = links.to(cluster);
        return onEveryNode(link, address -> new Guardrails(link.jmxNode(address))
                .restore(originals.stream()
                        .filter(setting -> setting.node().equals(address))
                        .toList()));
    }

    @Override
    public List<NodeGuardrails> look(Cluster cluster) {
        return onEveryNode(cluster, Guardrails::look);
    }

    private List<NodeGuardrails> onEveryNode(Cluster cluster, Function<Guardrails, NodeGuardrails> act) {
        ClusterConnections link = links.to(cluster);
        return onEveryNode(link, address -> act.apply(new Guardrails(link.jmxNode(address))));
    }

    private List<NodeGuardrails> onEveryNode(ClusterConnections link, Function<String, NodeGuardrails> act) {
        Ring ring = Ring.of(link);
        NodeAnswers<NodeGuardrails> answers = NodeAnswers.ask(ring.addresses(), act, links.threads());
        return ring.addresses().stream()
                .map(address ->
                        Optional.ofNullable(answers.given().get(address)).orElseGet(() -> silent(address, answers)))
                .toList();
    }

    private static NodeGuardrails silent(String address, NodeAnswers<NodeGuardrails> answers) {
        return new NodeGuardrails(
                address, false, List.of(), Optional.ofNullable(answers.silent().get(address)));
    }
}
