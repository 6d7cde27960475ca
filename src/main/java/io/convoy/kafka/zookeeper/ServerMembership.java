package io.convoy.kafka.zookeeper;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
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

/** Prevents the deletion of a ZooKeeper server that still has a vote, according to the servers that remain. */
@Singleton
final class ServerMembership implements NodeMembershipCheck {

    private static final Duration LOOK_LATER = Duration.ofSeconds(10);

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals(MetadataServers.SOFTWARE);
    }

    @Override
    public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        List<Endpoint> staying = staying(context.cluster(), hosts(step.nodes()));
        try (MetadataTree tree = MetadataTree.of(staying)) {
            return voting(tree.config(), nodes)
                    .map(node -> new Outcome.Blocked(
                            "ZooKeeper server " + node.name()
                                    + " still has a vote. It is not deleted before it has lost it",
                            LOOK_LATER));
        }
    }

    private static List<Endpoint> staying(Cluster cluster, Set<String> leaving) {
        List<Endpoint> old = cluster.match(cassandra -> Optional.<KafkaMetadata>empty(), KafkaCluster::metadata)
                .map(KafkaMetadata::servers)
                .orElse(List.of());
        List<Endpoint> fresh = cluster.target().map(MigrationTarget::zookeeperServers).orElse(List.of());
        return Stream.concat(old.stream(), fresh.stream())
                .filter(server -> !leaving.contains(server.host()))
                .toList();
    }

    private static Set<String> hosts(List<PlannedNode> nodes) {
        return nodes.stream().flatMap(node -> node.address().stream()).collect(Collectors.toSet());
    }

    /**
     * Finds the first of these nodes that is a voter. It matches by id as well as by address, because the ensemble may
     * know a node by another name than the inventory.
     */
    static Optional<PlannedNode> voting(EnsembleConfig config, List<PlannedNode> nodes) {
        Set<String> voters = config.voters().stream()
                .map(id -> config.servers().getOrDefault(id, "").replaceFirst(":.*", ""))
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node -> node.address().filter(voters::contains).isPresent()
                        || node.number()
                                .filter(id -> config.voters().contains(id))
                                .isPresent())
                .findFirst();
    }
}
