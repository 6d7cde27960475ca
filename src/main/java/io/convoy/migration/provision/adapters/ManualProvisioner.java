package io.convoy.migration.provision.adapters;

import io.convoy.common.base.ByteSize;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.NodePorts;
import io.convoy.migration.provision.PortProbe;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionState.ActionRequired;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.files.OrderDocument;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Provisions nodes by giving the operator instructions, and observes the result by connecting to the node's ports.
 *
 * <p>A closed port shows only that a node is not serving. The node may still have its data, so this provisioner never
 * reports it as deleted.
 *
 * <p>A {@code NodeOrder} describes one node, whose configuration files the CLI command {@code convoy orders} writes.
 * Instructions are returned as {@code ActionRequired}. Its second argument says whether the operator must confirm the
 * result, which is needed only for a deletion.
 */
final class ManualProvisioner implements Provisioner {

    private final PortProbe portProbe;

    ManualProvisioner(Duration connectTimeout) {
        this.portProbe = PortProbe.withTimeout(connectTimeout);
    }

    /**
     * Reports whether the node runs by probing its ports. JMX is included, because a decommissioned Cassandra node
     * keeps running with only that port open.
     */
    @Override
    public ProvisionState readState(NodeOrder order) {
        return probePorts(order, NodePorts.listProbedPorts(order, true));
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        return awaitStart(
                order,
                "Start " + order.software() + " " + order.version() + " as " + describeNode(order) + " in "
                        + describePlacement(order.placement()) + "." + describeFiles(order));
    }

    @Override
    public ProvisionState reconfigure(NodeOrder order) {
        return awaitStart(
                order,
                "Reconfigure " + describeNode(order)
                        + " and start it again on its data. Replace each file as a whole; keep no"
                        + " line of the old one." + describeReplacement(order));
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        ProvisionState state = readState(order);
        return state instanceof ProvisionState.Present
                ? new ActionRequired(
                        "Stop " + order.software() + " on " + describeNode(order)
                                + " and keep its data. Convoy waits until it no longer answers on "
                                + listPorts(NodePorts.listProbedPorts(order, true)) + ".",
                        false)
                : state;
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        ProvisionState state = readState(order);
        if (state instanceof ProvisionState.Failed) {
            return state;
        }
        String ports = listPorts(NodePorts.listProbedPorts(order, true));
        String observation = state instanceof ProvisionState.Present
                ? "It still answers on " + ports + "."
                : "It does not answer on " + ports + ", which does not show that it is deleted.";
        return new ActionRequired(
                "Stop " + order.software() + " on " + describeNode(order) + " and delete its data. " + observation,
                true);
    }

    @Override
    public boolean probesOnlyPorts() {
        return true;
    }

    private ProvisionState awaitStart(NodeOrder order, String instruction) {
        Set<Integer> ports = NodePorts.listProbedPorts(order, false);
        ProvisionState state = probePorts(order, ports);
        return state instanceof ProvisionState.Stopped
                ? new ActionRequired(instruction + " Convoy waits until it answers on " + listPorts(ports) + ".", false)
                : state;
    }

    private ProvisionState probePorts(NodeOrder order, Set<Integer> ports) {
        if (order.address().isEmpty()) {
            return new ProvisionState.Failed("Node " + order.node()
                    + " has no address in the inventory: add it there, so that Convoy can see when the node is up");
        }
        String address = order.address().get();
        return ports.stream().anyMatch(port -> portProbe.probe(address, port) == PortProbe.PortState.OPEN)
                ? new ProvisionState.Present(address)
                : new ProvisionState.Stopped(address);
    }

    private static String describeNode(NodeOrder order) {
        return order.node()
                + order.address().map(address -> " (" + address + ")").orElse("");
    }

    private static String describePlacement(NodeOrder.Placement placement) {
        return "datacenter " + placement.datacenter() + ", rack " + placement.rack()
                + placement.provider().map(provider -> ", provider " + provider).orElse("")
                + placement.region().map(region -> ", region " + region).orElse("")
                + placement.nodeSize().map(size -> ", machine type " + size).orElse("")
                + placement
                        .diskBytes()
                        .map(bytes -> ", attached data disk " + new ByteSize(bytes).toDiskString())
                        .orElse("");
    }

    private static String describeFiles(NodeOrder order) {
        OrderDocument document = OrderDocument.of(order);
        return " Use " + String.join(", ", document.files().keySet()) + " from DIR/" + order.node()
                + ", which 'convoy orders " + order.cluster() + " --write DIR' writes." + describeSecrets(document);
    }

    private static String describeReplacement(NodeOrder order) {
        OrderDocument document = OrderDocument.of(order);
        return " 'convoy orders " + order.cluster() + " --write DIR' writes the new "
                + String.join(", ", document.files().keySet()) + " into the directory below DIR/" + order.node()
                + " that has this step's id." + describeSecrets(document);
    }

    private static String describeSecrets(OrderDocument document) {
        String instruction = document.software().equals("mirror-maker")
                ? " MirrorMaker resolves these references itself, so provide them on its machine: "
                : " In the files, replace these references with the secrets: ";
        return document.secrets().isEmpty()
                ? ""
                : document.secrets().stream()
                        .map(reference -> "${" + reference + "}")
                        .collect(Collectors.joining(", ", instruction, "."));
    }

    private static String listPorts(Set<Integer> ports) {
        return ports.stream().map(port -> "port " + port).collect(Collectors.joining(" or "));
    }
}
