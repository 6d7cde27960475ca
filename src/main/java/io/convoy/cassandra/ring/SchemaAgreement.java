package io.convoy.cassandra.ring;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that all live nodes have the same schema version, by asking each node directly. */
public final class SchemaAgreement {

    private final CassandraConnections links;

    public SchemaAgreement(CassandraConnections links) {
        this.links = links;
    }

    /** Describes why schema agreement cannot be confirmed, or returns empty if all live nodes agree. */
    public Optional<String> disagreement(ClusterConnections link, Ring ring) {
        GossipView gossip = GossipView.ofAny(ring.addresses(), link);
        if (!gossip.isKnown()) {
            return Optional.of("no node answers JMX, so the schema versions are not known");
        }
        NodeAnswers<String> versions = NodeAnswers.ask(
                ring.addresses().stream().filter(gossip.live()::contains).toList(),
                address -> link.jmx(address).schemaVersion(),
                links.threads());
        if (!versions.silent().isEmpty()) {
            return Optional.of("no answer about the schema from "
                    + String.join(", ", versions.silent().keySet()));
        }
        Map<String, String> nodes = new TreeMap<>();
        versions.given()
                .forEach((address, version) -> nodes.merge(version, address, (one, other) -> one + ", " + other));
        return nodes.size() <= 1
                ? Optional.empty()
                : Optional.of(nodes.entrySet().stream()
                        .map(entry -> entry.getKey() + " on " + entry.getValue())
                        .collect(Collectors.joining("; ", "schema versions differ: ", "")));
    }
}
