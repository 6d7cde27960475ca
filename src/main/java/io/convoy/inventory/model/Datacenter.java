package io.convoy.inventory.model;

import io.convoy.common.base.ClusterName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a cluster in one region: a Cassandra datacenter, or a Kafka cluster's brokers in that region.
 *
 * @param provider the provider in lower case, for example {@code aws}
 * @param region the region in lower case, for example {@code us-east-1}
 * @param controllers the dedicated KRaft controllers; empty if the brokers are also controllers or the cluster uses
 *     ZooKeeper
 */
public record Datacenter(
        String name, String provider, String region, NodeLayout layout, Optional<NodeLayout> controllers) {

    /** The placeholder for a name, provider, region or rack that no imported file gives. */
    public static final String UNKNOWN = "unknown";

    public Datacenter {
        ValueSyntax.requireIdentifier(name);
        ValueSyntax.requireLowerCaseIdentifier(provider);
        ValueSyntax.requireLowerCaseIdentifier(region);
        if (controllers
                .filter(controllerLayout -> !controllerLayout.getClass().equals(layout.getClass()))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "Datacenter '" + name + "' counts some nodes and names others: do the same with its controllers");
        }
    }

    /** Creates a datacenter without dedicated controllers. */
    public Datacenter(String name, String provider, String region, NodeLayout layout) {
        this(name, provider, region, layout, Optional.empty());
    }

    public int nodeCount() {
        return layout.nodeCount();
    }

    /** Returns the nodes. Nodes that are only counted get generated names, which are stable across calls. */
    public List<Node> nodes(ClusterName cluster) {
        return layout.nodes(cluster, name);
    }

    /** Returns the dedicated controllers. Controllers that are only counted get stable generated names. */
    public List<Node> controllerNodes(ClusterName cluster) {
        return controllers
                .map(controllerLayout -> controllerLayout.nodes(cluster, name + "-controllers"))
                .orElse(List.of());
    }

    public List<String> nodeNames(ClusterName cluster) {
        return nodes(cluster).stream().map(Node::name).toList();
    }

    /** Returns the distinct rack names in the inventory's order. */
    public List<String> racks() {
        return layout.racks();
    }

    /** Returns one machine type for each node that has one, including duplicates. */
    public Stream<String> nodeSizes() {
        return layout.nodeSizes();
    }

    /** Returns whether the source of the import, such as a table without a rack column, did not name the racks. */
    public boolean hasUnknownRacks() {
        return racks().equals(List.of(UNKNOWN));
    }

    /**
     * Finds this datacenter among others. A table without a datacenter column names each after its region, so such a name
     * also stands for the only datacenter in that region.
     */
    public Optional<Datacenter> findAmong(List<Datacenter> others) {
        List<Datacenter> inRegion = others.stream()
                .filter(other -> other.provider.equals(provider) && other.region.equals(region))
                .toList();
        return others.stream()
                .filter(other -> other.name.equals(name))
                .findFirst()
                .or(() -> name.equalsIgnoreCase(region) && inRegion.size() == 1
                        ? Optional.of(inRegion.get(0))
                        : Optional.empty());
    }
}
