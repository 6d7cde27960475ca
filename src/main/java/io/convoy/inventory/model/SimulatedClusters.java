package io.convoy.inventory.model;

import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns inventory entries into simulated ones. A simulated entry has no node addresses or access settings, and its
 * migration strategy is {@code pretend}, whose steps only wait and touch no cluster.
 */
public final class SimulatedClusters {

    public static final String STRATEGY = "pretend";

    private SimulatedClusters() {}

    /**
     * Returns whether the cluster's nodes are simulated. The strategy {@code pretend} alone is not enough: a cluster
     * with node addresses or access settings is real, and Convoy must report the true status of its nodes.
     */
    public static boolean isSimulated(Cluster cluster) {
        return isUnreachable(cluster) && hasRehearsalTarget(cluster);
    }

    /** Returns whether the cluster's next migration would only be a rehearsal. */
    public static boolean hasRehearsalTarget(Cluster cluster) {
        return cluster.target()
                .filter(target -> target.strategy().equals(STRATEGY))
                .isPresent();
    }

    /** Returns whether the entry has neither access settings nor the address of a node. */
    public static boolean isUnreachable(Cluster cluster) {
        return cluster.access().isEmpty()
                && Stream.concat(cluster.datacenters().stream(), cluster.newDatacenters().stream())
                        .map(Datacenter::layout)
                        .noneMatch(layout -> layout instanceof NamedNodes named
                                && named.nodes().stream()
                                        .anyMatch(node -> node.address().isPresent()));
    }

    public static Fleet simulate(Fleet fleet) {
        return new Fleet(
                fleet.name(),
                fleet.clusters().stream().map(SimulatedClusters::simulate).toList());
    }

    /**
     * Returns a simulated copy of the cluster, without the settings that would let Convoy reach another system: access
     * settings, node addresses, webhooks and provisioners.
     */
    public static Cluster simulate(Cluster cluster) {
        return withTarget(cluster, cluster.target().map(target -> pretendTarget(target.datacenters())));
    }

    /** Returns the simulated cluster with a target that replaces its first datacenter by one of the same shape. */
    public static Cluster withLikeForLikeTarget(Cluster cluster) {
        Datacenter source = cluster.datacenters().get(0);
        String name = source.name() + "_new";
        while (cluster.findDatacenter(name).isPresent()) {
            name += "_new";
        }
        Map<String, Long> nodesByRack = source.nodes(cluster.name()).stream()
                .collect(Collectors.groupingBy(Node::rack, TreeMap::new, Collectors.counting()));
        NodeLayout layout = source.layout() instanceof CountedNodes
                ? source.layout()
                : new CountedNodes(nodesByRack.entrySet().stream()
                        .map(rack -> new CountedNodes.Group(
                                rack.getKey(), rack.getValue().intValue(), Optional.empty()))
                        .toList());
        Datacenter replacement = new Datacenter(name, source.provider(), source.region(), layout);
        return withTarget(
                cluster,
                Optional.of(pretendTarget(List.of(new TargetDatacenter(replacement, Optional.of(source.name()))))));
    }

    private static MigrationTarget pretendTarget(List<TargetDatacenter> datacenters) {
        return new MigrationTarget(
                STRATEGY,
                datacenters.stream()
                        .map(planned -> planned.withDatacenter(withoutAddresses(planned.datacenter())))
                        .toList(),
                Optional.empty());
    }

    private static Datacenter withoutAddresses(Datacenter datacenter) {
        return new Datacenter(
                datacenter.name(),
                datacenter.provider(),
                datacenter.region(),
                withoutAddresses(datacenter.layout()),
                datacenter.controllers().map(SimulatedClusters::withoutAddresses));
    }

    private static NodeLayout withoutAddresses(NodeLayout layout) {
        return layout instanceof NamedNodes named
                ? new NamedNodes(named.nodes().stream()
                        .map(node -> new Node(node.name(), Optional.empty(), node.rack(), node.nodeSize()))
                        .toList())
                : layout;
    }

    private static Cluster withTarget(Cluster cluster, Optional<MigrationTarget> target) {
        List<Datacenter> datacenters = cluster.datacenters().stream()
                .map(SimulatedClusters::withoutAddresses)
                .toList();
        return cluster.match(
                cassandra -> new CassandraCluster(cluster.profile(), datacenters, Optional.empty(), target),
                kafka -> new KafkaCluster(
                        cluster.profile(),
                        datacenters,
                        Optional.empty(),
                        target,
                        kafka.metadata()
                                .map(metadata -> new KafkaMetadata(
                                        metadata.mode(),
                                        metadata.servers(),
                                        metadata.chroot(),
                                        metadata.sharedWith()))));
    }
}
