package io.convoy.kafka.model;

import io.convoy.base.Refusal;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.plan.model.PlannedBroker;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The old and the new nodes of a Kafka migration, as the inventory names them.
 *
 * @param source the datacenter that the cluster leaves
 * @param destination the datacenter that replaces it
 */
public record MovingNodes(Cluster cluster, Datacenter source, Datacenter destination) {

    /** The client port that is assumed if the inventory names no contact point. */
    public static final int PORT = 9092;

    public static MovingNodes of(Cluster cluster) {
        List<TargetDatacenter> targets =
                cluster.target().map(target -> target.datacenters()).orElse(List.of());
        if (targets.size() != 1) {
            throw Refusal.invalidAt(
                    "/target/datacenters",
                    "Cluster " + cluster.name() + " names " + targets.size()
                            + " target datacenters: name the one that its brokers move to");
        }
        TargetDatacenter target = targets.get(0);
        Datacenter source = target.replaces().flatMap(cluster::findDatacenter).orElseGet(() -> cluster.datacenters()
                .get(0));
        return new MovingNodes(cluster, source, target.datacenter());
    }

    public List<PlannedNode> sources() {
        return nodes(source);
    }

    public List<PlannedNode> target() {
        return nodes(destination);
    }

    /** Returns the old dedicated controllers. */
    public List<PlannedNode> sourceControllers() {
        return controllers(source);
    }

    /** Returns the new dedicated controllers. */
    public List<PlannedNode> targetControllers() {
        return controllers(destination);
    }

    private List<PlannedNode> controllers(Datacenter datacenter) {
        return datacenter.controllerNodes(cluster.name()).stream()
                .map(PlannedNode::of)
                .toList();
    }

    /** Returns the new brokers, with ids counted from {@code firstId} in the inventory's order. */
    public List<PlannedBroker> brokers(int first) {
        return numbered(first).stream()
                .map(node -> new PlannedBroker(node.number().orElseThrow(), node.name(), Optional.of(node.rack())))
                .toList();
    }

    /** Returns the nodes to provision, with ids counted from {@code firstId} in the inventory's order. */
    public List<PlannedNode> numbered(int first) {
        List<PlannedNode> nodes = target();
        return IntStream.range(0, nodes.size())
                .mapToObj(place -> nodes.get(place).withNumber(first + place))
                .toList();
    }

    private List<PlannedNode> nodes(Datacenter datacenter) {
        return datacenter.nodes(cluster.name()).stream().map(PlannedNode::of).toList();
    }

    /** Returns the client port of the new brokers, which is the same as that of the old brokers. */
    public int port() {
        return cluster.access().map(Access::contactPoints).orElse(List.of()).stream()
                .findFirst()
                .map(Endpoint::port)
                .orElse(PORT);
    }

    /**
     * Returns whether source and destination differ in provider or region, so that data transfer between them is
     * billed.
     */
    public boolean crossesALink() {
        return !source.provider().equals(destination.provider())
                || !source.region().equals(destination.region());
    }
}
