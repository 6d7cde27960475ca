package io.convoy.provision;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Target;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One node that a plan wants to exist, or to exist no more.
 *
 * @param cluster the cluster that it belongs to
 * @param node its name, unique in the cluster; the provisioner recognises by it a node that it made before
 * @param address the address that it shall have, where the inventory already names one
 * @param software {@code cassandra}, {@code kafka}, {@code zookeeper} or {@code mirror-maker}
 * @param version of the software, for example {@code 5.0.9}
 * @param settings the software's own configuration keys, for example {@code cluster_name}, {@code seeds}, {@code num_tokens}; empty for
 *     a node that is to be stopped or deleted
 * @param ports on which it listens, by name
 */
public record NodeOrder(
        ClusterName cluster,
        String node,
        Placement placement,
        Optional<String> address,
        String software,
        String version,
        Map<String, String> settings,
        Map<String, Integer> ports) {

    /** The key of {@code settings} under which a node that its plan has numbered finds its number. */
    public static final String NUMBER = "node.id";

    /** In the settings of a step, stands for the address of each of its nodes; for nothing where the inventory names none. */
    public static final String ADDRESS = "${node.address}";

    /** In the settings of a step, stands for the name of each of its nodes. */
    public static final String NAME = "${node.name}";

    public NodeOrder {
        settings = Collections.unmodifiableMap(new TreeMap<>(settings));
        ports = Collections.unmodifiableMap(new TreeMap<>(ports));
    }

    /** An order whose ports follow from its settings alone. */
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

    /** The order for a node that a step provides. */
    public static NodeOrder of(Cluster cluster, ProvisionNodes step, PlannedNode node) {
        Map<String, String> settings = step.settingsOf(node);
        settings.replaceAll((key, value) -> expand(value, node));
        node.number().ifPresent(number -> settings.put(NUMBER, number.toString()));
        return of(cluster, step, node, settings, NodePorts.configured(step.software(), settings));
    }

    /** The order for a node that a step stops or deletes. */
    public static NodeOrder of(Cluster cluster, RetireNodes step, PlannedNode node) {
        ProvisionNodes unconfigured =
                new ProvisionNodes(step.datacenter(), step.software(), step.version(), step.nodes(), Map.of());
        Map<String, String> settings =
                node.number().map(number -> Map.of(NUMBER, number.toString())).orElse(Map.of());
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
                Placement.of(cluster, step.datacenter(), node),
                node.address(),
                step.software(),
                step.version(),
                settings,
                NodePorts.overlay(NodePorts.fromInventory(cluster, step.software(), node), ports));
    }

    /** Replaces the placeholders in a setting. An IPv6 address gets brackets where a port follows it. */
    public static String expand(String value, PlannedNode node) {
        String address = node.address().orElse("");
        String beforePort = address.contains(":") ? "[" + address + "]" : address;
        return value.replace(ADDRESS + ":", beforePort + ":")
                .replace(ADDRESS, address)
                .replace(NAME, node.name());
    }

    /** Where a node stands, and its machine type. */
    public record Placement(
            String datacenter,
            String rack,
            Optional<String> nodeSize,
            Optional<String> provider,
            Optional<String> region) {

        /** A placement at an unknown provider. */
        public Placement(String datacenter, String rack, Optional<String> nodeSize) {
            this(datacenter, rack, nodeSize, Optional.empty(), Optional.empty());
        }

        private static Placement of(Cluster cluster, String datacenter, PlannedNode node) {
            Optional<Datacenter> known = cluster.datacenter(datacenter).or(() -> cluster.target().stream()
                    .flatMap(target -> target.datacenters().stream())
                    .map(Target.TargetDatacenter::datacenter)
                    .filter(planned -> planned.name().equals(datacenter))
                    .findFirst());
            return new Placement(
                    datacenter,
                    node.rack(),
                    node.nodeSize(),
                    known.map(Datacenter::provider),
                    known.map(Datacenter::region));
        }
    }
}
