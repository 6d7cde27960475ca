package io.convoy.kafka.zookeeper;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.NodeMembershipCheck;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prevents the deletion of a ZooKeeper server while the servers that are not being deleted still list it as a voter.
 */
@Singleton
final class ZooKeeperMembership implements NodeMembershipCheck {

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals(ZooKeeperMigration.SOFTWARE);
    }

    @Override
    public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        Set<String> retiringHosts = collectHosts(step.nodes());
        List<Endpoint> remainingServers = listServers(context.cluster())
                .filter(server -> !retiringHosts.contains(server.host()))
                .toList();
        ZooKeeperAccess access = ZooKeeperAccess.of(context.cluster());
        try (ZnodeClient znodes = ZnodeClient.connect(access, remainingServers)) {
            return znodes.readConfig()
                    .map(config -> findVoter(config, nodes))
                    .orElseGet(() -> findSelfReportedVoter(access.commands(), context.cluster(), nodes))
                    .map(node -> new Outcome.Blocked(
                            "ZooKeeper server " + node.name()
                                    + " still has a vote. It is not deleted before it has lost it",
                            BLOCKED_POLL_INTERVAL));
        }
    }

    /** Asks the servers themselves whether they vote, because ZooKeeper 3.4 does not list its members. */
    private static Optional<PlannedNode> findSelfReportedVoter(
            FourLetterCommands commands, Cluster cluster, List<PlannedNode> nodes) {
        return nodes.stream()
                .filter(node -> listServers(cluster)
                        .filter(server -> node.address().equals(Optional.of(server.host())))
                        .anyMatch(server -> commands.readState(server).isVoting()))
                .findFirst();
    }

    private static Stream<Endpoint> listServers(Cluster cluster) {
        List<Endpoint> oldServers = ZooKeeperAccess.findMetadata(cluster)
                .map(KafkaMetadata::servers)
                .orElse(List.of());
        List<Endpoint> newServers =
                cluster.target().map(MigrationTarget::zookeeperServers).orElse(List.of());
        return Stream.concat(oldServers.stream(), newServers.stream());
    }

    private static Set<String> collectHosts(List<PlannedNode> nodes) {
        return nodes.stream().flatMap(node -> node.address().stream()).collect(Collectors.toSet());
    }

    /**
     * Finds the first of these nodes that is a voter. It matches by id as well as by address, because the ensemble may
     * know a node by another name than the inventory.
     */
    static Optional<PlannedNode> findVoter(EnsembleConfig config, List<PlannedNode> nodes) {
        Set<String> voterHosts = config.voters().stream()
                .map(id -> config.servers().getOrDefault(id, "").replaceFirst(":.*", ""))
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node -> node.address().filter(voterHosts::contains).isPresent()
                        || node.number()
                                .filter(id -> config.voters().contains(id))
                                .isPresent())
                .findFirst();
    }
}
