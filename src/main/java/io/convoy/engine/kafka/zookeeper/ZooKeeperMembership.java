package io.convoy.engine.kafka.zookeeper;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.kafka.model.EnsembleConfig;
import io.convoy.engine.kafka.model.ZooKeeperServerState.ServerMode;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeIdentity;
import io.convoy.migration.provision.NodeMembershipCheck;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.NodePorts;
import io.convoy.migration.provision.PortProbe;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Identifies ZooKeeper servers by their ids, and prevents the deletion of one while the servers that are not being
 * deleted still list it as a voter.
 */
@Singleton
final class ZooKeeperMembership implements NodeMembershipCheck {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final EnsembleProbe ensemble;
    private final HostResolver resolver;
    private final PortProbe portProbe;

    ZooKeeperMembership(EnsembleProbe ensemble, HostResolver resolver, PortProbe portProbe) {
        this.ensemble = ensemble;
        this.resolver = resolver;
        this.portProbe = portProbe;
    }

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals(ZooKeeperMigration.SOFTWARE);
    }

    @Override
    public NodeIdentity identifyNode(StepContext context, RetireNodes step, PlannedNode node, String address) {
        Optional<Integer> id = ensemble.readServerId(context.cluster(), toEndpoint(context, step, node, address));
        if (id.isEmpty()) {
            return new NodeIdentity.Unknown("it has no leader, or does not answer the command conf");
        }
        return node.number()
                .filter(plannedId -> !plannedId.equals(id.get()))
                .<NodeIdentity>map(plannedId ->
                        new NodeIdentity.Foreign("ZooKeeper server " + id.get() + ", not server " + plannedId))
                .orElseGet(() -> new NodeIdentity.Confirmed(id.map(String::valueOf)));
    }

    @Override
    public List<String> listDownMembers(StepContext context, RetireNodes step) {
        return listRemainingServers(context.cluster(), step).stream()
                .filter(server -> ensemble.readMode(context.cluster(), server) == ServerMode.SILENT)
                .map(server -> "the ZooKeeper server " + server)
                .toList();
    }

    @Override
    public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        Optional<EnsembleConfig> config = ensemble.readConfig(
                        context.cluster(), listRemainingServers(context.cluster(), step))
                .filter(found -> !found.servers().isEmpty());
        if (config.isPresent()) {
            return findVoter(config.get(), nodes).map(ZooKeeperMembership::blockOnVoter);
        }
        return nodes.stream()
                .flatMap(node -> node.address().stream()
                        .flatMap(address ->
                                checkOwnReport(context.cluster(), node, toEndpoint(context, step, node, address))
                                        .stream()))
                .findFirst();
    }

    /** Asks the server itself whether it votes, because ZooKeeper 3.4 does not list its members. */
    private Optional<Outcome> checkOwnReport(Cluster cluster, PlannedNode node, Endpoint server) {
        Outcome unknown = Outcome.waiting(
                "ZooKeeper server " + node.name() + " runs, but does not report whether it has a vote. It is deleted"
                        + " when it has a leader again or has stopped",
                POLL_INTERVAL);
        return switch (ensemble.readMode(cluster, server)) {
            case OBSERVER -> Optional.empty();
            case LEADER, FOLLOWER, STANDALONE -> Optional.of(blockOnVoter(node));
            case LOOKING -> Optional.of(unknown);
            case SILENT ->
                Optional.of(unknown)
                        .filter(outcome -> portProbe.probe(server.host(), server.port()) == PortProbe.PortState.OPEN);
        };
    }

    private static Outcome blockOnVoter(PlannedNode node) {
        return new Outcome.Blocked(
                RunCode.NODE_STILL_MEMBER,
                "ZooKeeper server " + node.name() + " still has a vote. It is not deleted before it has lost it",
                BLOCKED_POLL_INTERVAL);
    }

    private static Endpoint toEndpoint(StepContext context, RetireNodes step, PlannedNode node, String address) {
        return new Endpoint(
                address,
                Objects.requireNonNull(
                        NodeOrder.of(context.cluster(), step, node).ports().get(NodePorts.CLIENT)));
    }

    private List<Endpoint> listRemainingServers(Cluster cluster, RetireNodes step) {
        List<Endpoint> oldServers = ZooKeeperAccess.findMetadata(cluster)
                .map(KafkaMetadata::servers)
                .orElse(List.of());
        List<Endpoint> newServers =
                cluster.target().map(MigrationTarget::zookeeperServers).orElse(List.of());
        return Stream.concat(oldServers.stream(), newServers.stream())
                .filter(server -> step.nodes().stream().noneMatch(node -> isAt(node, server.host())))
                .toList();
    }

    /**
     * Finds the first of these nodes that is a voter. It matches by id as well as by address, because the ensemble may
     * know a node by another name than the inventory.
     */
    private Optional<PlannedNode> findVoter(EnsembleConfig config, List<PlannedNode> nodes) {
        return nodes.stream()
                .filter(node -> config.voters().stream()
                        .anyMatch(id -> node.number().equals(Optional.of(id)) || isAt(node, config.hostOf(id))))
                .findFirst();
    }

    private boolean isAt(PlannedNode node, String host) {
        return node.address()
                .filter(address -> resolver.isSameHost(address, host))
                .isPresent();
    }
}
