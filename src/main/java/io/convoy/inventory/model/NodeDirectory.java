package io.convoy.inventory.model;

import io.convoy.common.base.HostResolver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the inventory's node behind any of its names and addresses. Servers report a node by its broadcast or advertised
 * address, while the inventory may have a host name or a translated address. Names are resolved only if no spelling matches.
 */
public final class NodeDirectory {

    /**
     * A node or dedicated controller that has an address in the inventory.
     *
     * @param isNew whether it belongs to the migration's target
     */
    public record Entry(String name, String address, String datacenter, String rack, boolean isNew) {}

    private final List<Entry> entries;
    private final NodeRoute route;
    private final HostResolver resolver;

    public NodeDirectory(Cluster cluster, HostResolver resolver) {
        // Old nodes come first, so that a wrong DNS record of a new node cannot disguise one of them.
        this.entries = Stream.concat(
                        listEntries(cluster, cluster.datacenters(), false),
                        listEntries(cluster, cluster.newDatacenters(), true))
                .toList();
        this.route = cluster.access().map(Access::route).orElse(NodeRoute.DIRECT);
        this.resolver = resolver;
    }

    public List<Entry> entries() {
        return entries;
    }

    /** Finds the node that a server reports under these hosts, such as its broadcast address and its client address. */
    public Optional<Entry> findNode(String... reportedHosts) {
        List<String> hosts = Stream.of(reportedHosts)
                .flatMap(host -> Stream.of(host, route.translateAddress(host)))
                .distinct()
                .toList();
        Map<String, Set<String>> resolved = new HashMap<>();
        HostResolver once = host -> resolved.computeIfAbsent(host, resolver::resolve);
        return findMatch(hosts, String::equalsIgnoreCase).or(() -> findMatch(hosts, once::isSameHost));
    }

    /** Returns a node's address as the inventory spells it, or the first reported host if the inventory lacks the node. */
    public String toInventoryAddress(String... reportedHosts) {
        return findNode(reportedHosts).map(Entry::address).orElse(reportedHosts[0]);
    }

    /** Returns {@code name (host)}, or only the host if the inventory lacks the node. */
    public String describeNode(String host) {
        return findNode(host).map(node -> node.name() + " (" + host + ")").orElse(host);
    }

    /** Returns whether the node's address resolves. If it does not, the node may be any server that is not matched. */
    public boolean isResolved(Entry node) {
        return !resolver.resolve(node.address()).isEmpty();
    }

    private Optional<Entry> findMatch(List<String> hosts, BiPredicate<String, String> isSame) {
        return entries.stream()
                .filter(entry -> hosts.stream().anyMatch(host -> isSame.test(entry.address(), host)))
                .findFirst();
    }

    private static Stream<Entry> listEntries(Cluster cluster, List<Datacenter> datacenters, boolean isNew) {
        return datacenters.stream().flatMap(datacenter -> Stream.concat(
                        datacenter.nodes(cluster.name()).stream(), datacenter.controllerNodes(cluster.name()).stream())
                .flatMap(node -> node.address().stream()
                        .map(address -> new Entry(node.name(), address, datacenter.name(), node.rack(), isNew))));
    }
}
