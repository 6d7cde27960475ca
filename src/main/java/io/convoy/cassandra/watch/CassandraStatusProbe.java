package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.NodePulse;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.nodestatus.ObservedNode;
import io.convoy.nodestatus.StatusProbe;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the status of all nodes of a Cassandra cluster in parallel: ring members, joining nodes, and nodes that only
 * the inventory lists.
 */
@Singleton
public final class CassandraStatusProbe implements StatusProbe {

    private final CassandraConnections links;

    public CassandraStatusProbe(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public boolean probes(Cluster cluster) {
        return cluster.kind() == ClusterKind.CASSANDRA;
    }

    @Override
    public List<ObservedNode> probe(Cluster cluster) {
        ClusterConnections link = links.to(cluster);
        Ring ring = Ring.of(link);
        KnownNodes known = KnownNodes.of(cluster);
        Set<String> asked = new HashSet<>(ring.addresses());
        asked.addAll(known.addresses());
        NodeAnswers<NodePulse> pulses = NodeAnswers.ask(asked, address -> NodePulse.of(address, link), links.threads());
        GossipView gossip = GossipView.ofAny(normal(pulses), link);
        String schemaVersion = commonest(pulses);
        // A refused JMX connection may also mean that JMX listens on the node's loopback only.
        List<String> doubtful = ring.addresses().stream()
                .filter(address -> pulse(address, pulses).isRefused()
                        || (pulse(address, pulses).isSilent() && !gossip.isKnown()))
                .toList();
        Set<String> serving = NodeAnswers.ask(
                        doubtful, address -> new NodeViews(link.cql(address)).now(), links.threads())
                .given()
                .keySet();
        Set<String> moving = pulses.given().values().stream()
                .flatMap(pulse -> pulse.movements().stream())
                .collect(Collectors.toSet());
        List<ObservedNode> nodes = new ArrayList<>();
        for (Peer peer : ring.peers()) {
            String address = peer.address();
            NodeDiagnosis diagnosis = new NodeDiagnosis(
                    peer, known.name(address), gossip.live().contains(address), moving.contains(address));
            NodePulse pulse = pulse(address, pulses);
            boolean servesCql = serving.contains(address);
            nodes.add(
                    servesCql || (pulse.isSilent() && !gossip.isKnown())
                            ? diagnosis.observeWithoutJmx(pulse, servesCql)
                            : diagnosis.observe(pulse, schemaVersion));
        }
        known.including(moving)
                .outside(ring)
                .forEach(place -> nodes.add(place.observe(pulses, moving.contains(place.address()))));
        return nodes;
    }

    private static NodePulse pulse(String address, NodeAnswers<NodePulse> pulses) {
        return Optional.ofNullable(pulses.given().get(address))
                .orElseGet(() -> NodePulse.silent(pulses.silent().getOrDefault(address, "")));
    }

    private static List<String> normal(NodeAnswers<NodePulse> pulses) {
        return pulses.given().entrySet().stream()
                .filter(entry -> entry.getValue().mode().equals("NORMAL"))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the schema version that most nodes have, or an empty string if none is known. */
    private static String commonest(NodeAnswers<NodePulse> pulses) {
        return pulses.given().values().stream()
                .map(NodePulse::schemaVersion)
                .filter(version -> !version.isEmpty())
                .collect(Collectors.groupingBy(version -> version, Collectors.counting()))
                .entrySet()
                .stream()
                .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse("");
    }
}
