package io.convoy.migration.provision;

import io.convoy.common.base.HostResolver;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.review.PlanCheck;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds addresses in the inventory that lead to the same machine once host names are resolved. An order for a new node
 * would otherwise reconfigure, stop or wipe an old one. A conflict blocks the plan, and is looked for again before each
 * order, because DNS can change during a run.
 */
@Singleton
public class AddressConflicts implements PlanCheck {

    private static final String ZOOKEEPER = "zookeeper";

    /** What an operator can do about a conflict that appears during a run. */
    public static final String REMEDY =
            "Correct the DNS record, or import the right address and approve its amendment (convoy amend)";

    private final HostResolver resolver;

    private record Host(String label, String software, String address) {}

    public AddressConflicts(HostResolver resolver) {
        this.resolver = resolver;
    }

    @Override
    public List<Finding> checkPlan(Cluster cluster, ChangePlan plan) {
        return plan.steps().stream()
                .flatMap(step -> step.apply() instanceof ProvisionNodes provision
                        ? provision.nodes().stream().flatMap(node -> findBeforeStart(cluster, provision, node).stream()
                                .map(conflict -> toBlocker(node, conflict)))
                        : Stream.empty())
                .toList();
    }

    /** Turns the description of a conflict into a finding that blocks the plan. */
    public static Finding toBlocker(PlannedNode node, String conflict) {
        return new Finding(
                Finding.Severity.BLOCKER,
                "node " + node.name(),
                conflict + ".",
                "Give it its own machine: correct its address in the inventory, or the DNS record.");
    }

    Optional<String> findBeforeStart(Cluster cluster, ProvisionNodes step, PlannedNode node) {
        return node.address().flatMap(address -> findBeforeStart(cluster, step.software(), node.name(), address));
    }

    /**
     * Describes the old node, or the other new node of the same software, to which a new node's address leads. New
     * nodes of different software may share a machine, as a MirrorMaker worker does with a broker.
     */
    public Optional<String> findBeforeStart(Cluster cluster, String software, String node, String address) {
        Stream<Host> otherNewHosts = listNewHosts(cluster)
                .filter(host ->
                        host.software().equals(software) && !host.address().equals(address));
        return findAmong(Stream.concat(listOldHosts(cluster), otherNewHosts), node, address);
    }

    /** Describes the node on the other side of the migration to which the address of a node of this datacenter leads. */
    public Optional<String> findOnOtherSide(Cluster cluster, String datacenter, String node, String address) {
        boolean isNew =
                listNewDatacenters(cluster).anyMatch(target -> target.name().equals(datacenter));
        return findAmong(isNew ? listOldHosts(cluster) : listNewHosts(cluster), node, address);
    }

    /** Lists the addresses of the cluster's present and planned nodes. */
    static Stream<String> listAddresses(Cluster cluster) {
        return Stream.concat(listOldHosts(cluster), listNewHosts(cluster)).map(Host::address);
    }

    private Optional<String> findAmong(Stream<Host> hosts, String node, String address) {
        return hosts.filter(host -> resolver.isSameHost(address, host.address()))
                .findFirst()
                .map(host -> "The address " + address + " of " + node + " leads to " + host.label() + " ("
                        + host.address() + ")");
    }

    private static Stream<Host> listOldHosts(Cluster cluster) {
        List<Endpoint> servers = cluster.match(any -> Optional.<KafkaMetadata>empty(), KafkaCluster::metadata)
                .map(KafkaMetadata::servers)
                .orElse(List.of());
        // Contact points stand in only for nodes without an address, because they may name new nodes after a cutover.
        boolean lacksAddresses = cluster.datacenters().stream()
                .flatMap(datacenter -> datacenter.nodes(cluster.name()).stream())
                .anyMatch(node -> node.address().isEmpty());
        List<Endpoint> contactPoints = cluster.access()
                .filter(access -> lacksAddresses)
                .map(Access::contactPoints)
                .orElse(List.of());
        return Stream.of(
                        cluster.datacenters().stream().flatMap(datacenter -> listHosts(cluster, datacenter, "old")),
                        servers.stream().map(server -> new Host("an old ZooKeeper server", ZOOKEEPER, server.host())),
                        contactPoints.stream()
                                .map(point -> new Host(
                                        "a contact point of the old nodes",
                                        cluster.kind().word(),
                                        point.host())))
                .flatMap(hosts -> hosts);
    }

    private static Stream<Host> listNewHosts(Cluster cluster) {
        return Stream.concat(
                listNewDatacenters(cluster).flatMap(datacenter -> listHosts(cluster, datacenter, "new")),
                cluster.target().stream()
                        .flatMap(target -> target.zookeeperServers().stream())
                        .map(server -> new Host("a new ZooKeeper server", ZOOKEEPER, server.host())));
    }

    private static Stream<Datacenter> listNewDatacenters(Cluster cluster) {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(TargetDatacenter::datacenter);
    }

    private static Stream<Host> listHosts(Cluster cluster, Datacenter datacenter, String side) {
        return Stream.concat(
                        datacenter.nodes(cluster.name()).stream(), datacenter.controllerNodes(cluster.name()).stream())
                .flatMap(node -> node.address().stream()
                        .map(address -> new Host(
                                "the " + side + " node " + node.name(),
                                cluster.kind().word(),
                                address)));
    }
}
