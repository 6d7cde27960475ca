package io.convoy.migration.provision;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The description of one node that a provisioner is to create, stop or delete.
 *
 * @param cluster the cluster that the node belongs to
 * @param node the node's name, which is unique in the cluster and identifies it to the provisioner
 * @param address the required address, if the inventory specifies one
 * @param software {@code cassandra}, {@code kafka}, {@code zookeeper} or {@code mirror-maker}
 * @param version the software's version, for example {@code 5.0.9}
 * @param settings the software's own configuration keys, such as {@code cluster_name} or {@code seeds}; empty for a
 *     node that is to be stopped or deleted
 * @param ports the ports on which the node listens, by name
 * @param mark the text that identifies the data of an old node that is kept. The provisioner stores it beside the data when it
 *     stops the node, and deletes only data that has it.
 */
public record NodeOrder(
        ClusterName cluster,
        String node,
        Placement placement,
        Optional<String> address,
        String software,
        String version,
        Map<String, String> settings,
        Map<String, Integer> ports,
        Optional<String> mark) {

    /** The key in {@code settings} that holds the node's id, if its plan assigns one. */
    public static final String NODE_ID_KEY = "node.id";

    /**
     * A placeholder in a step's settings for each node's address. It expands to an empty string if the inventory has no
     * address.
     */
    public static final String ADDRESS_PLACEHOLDER = "${node.address}";

    /** A placeholder in a step's settings for each node's name. */
    public static final String NAME_PLACEHOLDER = "${node.name}";

    public NodeOrder {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        ports = Collections.unmodifiableMap(new TreeMap<>(ports));
    }

    public NodeOrder(
            ClusterName cluster,
            String node,
            Placement placement,
            Optional<String> address,
            String software,
            String version,
            Map<String, String> settings,
            Map<String, Integer> ports) {
        this(cluster, node, placement, address, software, version, settings, ports, Optional.empty());
    }

    /** Creates a node description whose ports are derived from its settings alone. */
    public NodeOrder(
            ClusterName cluster,
            String node,
            Placement placement,
            Optional<String> address,
            String software,
            String version,
            Map<String, String> settings) {
        this(
                cluster,
                node,
                placement,
                address,
                software,
                version,
                settings,
                NodePorts.fromSettings(software, settings));
    }

    /** Creates the description that a provisioner needs to create one of the step's nodes. */
    public static NodeOrder of(Cluster cluster, ProvisionNodes step, PlannedNode node) {
        Map<String, String> settings = step.settingsOf(node);
        settings.replaceAll((key, value) -> expandPlaceholders(value, node));
        if (step.software().equals("cassandra")) {
            CassandraSeeds.removeNewNodes(settings, cluster);
        }
        node.number().ifPresent(number -> settings.put(NODE_ID_KEY, number.toString()));
        return of(cluster, step, node, settings, NodePorts.findConfiguredPorts(step.software(), settings));
    }

    /** Creates the description that a provisioner needs to stop or delete one of the step's nodes. */
    public static NodeOrder of(Cluster cluster, RetireNodes step, PlannedNode node) {
        ProvisionNodes unconfigured =
                new ProvisionNodes(step.datacenter(), step.software(), step.version(), step.nodes(), Map.of());
        Map<String, String> settings = node.number()
                .map(number -> Map.of(NODE_ID_KEY, number.toString()))
                .orElse(Map.of());
        return of(cluster, unconfigured, node, settings, step.ports().orElse(Map.of()));
    }

    private static NodeOrder of(
            Cluster cluster,
            ProvisionNodes step,
            PlannedNode node,
            Map<String, String> settings,
            Map<String, Integer> ports) {
        return new NodeOrder(
                cluster.name(),
                node.name(),
                Placement.of(cluster, step, node),
                node.address(),
                step.software(),
                step.version(),
                settings,
                NodePorts.mergePorts(NodePorts.fromInventory(cluster, step.software(), node), ports));
    }

    /** Creates the description that a provisioner needs to replace a Cassandra node's seeds. */
    public static NodeOrder ofSeeds(
            Cluster cluster, String datacenter, String version, PlannedNode node, List<String> seeds) {
        return of(
                cluster,
                new ProvisionNodes(datacenter, "cassandra", version, List.of(node), Map.of()),
                node,
                Map.of("seeds", String.join(",", seeds)),
                Map.of());
    }

    /** Returns the order for a node whose data this run keeps. */
    public NodeOrder withMarkOf(RunId run) {
        return new NodeOrder(
                cluster, node, placement, address, software, version, settings, ports, Optional.of(run + "." + node));
    }

    /** Replaces the placeholders in a setting. An IPv6 address gets brackets where a port follows it. */
    public static String expandPlaceholders(String value, PlannedNode node) {
        String address = node.address().orElse("");
        String hostBeforePort = address.contains(":") ? "[" + address + "]" : address;
        return value.replace(ADDRESS_PLACEHOLDER + ":", hostBeforePort + ":")
                .replace(ADDRESS_PLACEHOLDER, address)
                .replace(NAME_PLACEHOLDER, node.name());
    }

    /** The location and machine type of a node, and the size of its attached data disk if the target states one. */
    public record Placement(
            String datacenter,
            String rack,
            Optional<String> nodeSize,
            Optional<String> provider,
            Optional<String> region,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> diskBytes) {

        public Placement(
                String datacenter,
                String rack,
                Optional<String> nodeSize,
                Optional<String> provider,
                Optional<String> region) {
            this(datacenter, rack, nodeSize, provider, region, Optional.empty());
        }

        /** Creates a placement with an unknown provider and region. */
        public Placement(String datacenter, String rack, Optional<String> nodeSize) {
            this(datacenter, rack, nodeSize, Optional.empty(), Optional.empty());
        }

        private static Placement of(Cluster cluster, ProvisionNodes step, PlannedNode node) {
            String datacenter = step.datacenter();
            Optional<Datacenter> inventoryDatacenter = cluster.findDatacenter(datacenter)
                    .or(() -> cluster.target().stream()
                            .flatMap(target -> target.datacenters().stream())
                            .map(MigrationTarget.TargetDatacenter::datacenter)
                            .filter(planned -> planned.name().equals(datacenter))
                            .findFirst());
            return new Placement(
                    datacenter,
                    node.rack(),
                    node.nodeSize(),
                    inventoryDatacenter.map(Datacenter::provider),
                    inventoryDatacenter.map(Datacenter::region),
                    findDiskBytes(cluster, step, node));
        }

        /** Controllers, ZooKeeper servers and MirrorMaker workers hold none of the data. */
        private static Optional<Long> findDiskBytes(Cluster cluster, ProvisionNodes step, PlannedNode node) {
            return cluster.target().stream()
                    .flatMap(target -> target.datacenters().stream())
                    .filter(planned -> planned.diskSize().isPresent()
                            && step.software().equals(cluster.kind().word())
                            && planned.datacenter().nodeNames(cluster.name()).contains(node.name()))
                    .findFirst()
                    .flatMap(MigrationTarget.TargetDatacenter::diskSize)
                    .map(ByteSize::bytes);
        }
    }
}
