package io.convoy.engine.cassandra.connection;

import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.inventory.model.Provisioning;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the endpoints at which a cluster may accept CQL connections, the most likely one first. */
public final class ContactPoints {

    public static final int NATIVE_PORT = 9042;

    private final Cluster cluster;
    private final NodeDirectory directory;
    private final Supplier<List<Endpoint>> storedMembers;
    private final Map<String, Endpoint> members = new ConcurrentHashMap<>();
    private volatile @Nullable Endpoint lastResponsive;

    ContactPoints(Cluster cluster, NodeDirectory directory, Supplier<List<Endpoint>> storedMembers) {
        this.storedMembers = storedMembers;
        this.cluster = cluster;
        this.directory = directory;
    }

    Set<String> listMembers() {
        return new TreeSet<>(members.keySet());
    }

    /** Returns the CQL endpoint of a node, given the address by which its peers know it. */
    Endpoint endpointOf(String address) {
        Endpoint known = members.get(address);
        return known == null ? presumedEndpoint(address) : known;
    }

    void recordResponsive(Endpoint endpoint) {
        lastResponsive = endpoint;
    }

    void updateMembers(Map<String, Endpoint> ring) {
        members.keySet().retainAll(ring.keySet());
        members.putAll(ring);
    }

    Optional<Endpoint> findLastResponsive() {
        return Optional.ofNullable(lastResponsive)
                .filter(endpoint -> members.isEmpty() || members.containsValue(endpoint));
    }

    Set<Endpoint> listCandidates() {
        Set<Endpoint> candidates = new LinkedHashSet<>();
        findLastResponsive().ifPresent(candidates::add);
        candidates.addAll(members.isEmpty() ? storedMembers.get() : members.values());
        candidates.addAll(cluster.access().map(Access::contactPoints).orElse(List.of()));
        directory.entries().stream()
                .map(NodeDirectory.Entry::address)
                .map(this::presumedEndpoint)
                .forEach(candidates::add);
        return candidates;
    }

    /**
     * Guesses the CQL endpoint of a node whose port the ring has not reported yet. A node that the migration adds is
     * assumed to use the {@code native_transport_port} configured for new nodes, and any other node the port of the
     * contact points.
     */
    private Endpoint presumedEndpoint(String address) {

        int port = Optional.ofNullable(Provisioning.of(cluster).settings().get("native_transport_port"))
                .filter(configuredPort -> directory
                        .findNode(address)
                        .filter(NodeDirectory.Entry::isNew)
                        .isPresent())
                .filter(configuredPort -> configuredPort.matches("[1-9]\\d{0,4}"))
                .map(Integer::valueOf)
                .filter(configuredPort -> configuredPort <= 0xFFFF)
                .or(() -> cluster.access()
                        .flatMap(access -> access.contactPoints().stream().findFirst())
                        .map(Endpoint::port))
                .orElse(NATIVE_PORT);
        return new Endpoint(address, port);
    }
}
