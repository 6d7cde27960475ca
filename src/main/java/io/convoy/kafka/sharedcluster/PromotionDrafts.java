package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.zookeeper.MetadataServers;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.KafkaStep.LeaveServers;
import io.convoy.plan.model.KafkaStep.PromoteMetadata;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.PlannedServer;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds the plan steps that transfer the votes of an unshared ZooKeeper ensemble to the new servers and stop the old
 * servers.
 */
final class PromotionDrafts {

    private static final Duration PER_NODE = Duration.ofMinutes(1);
    private static final String PASSED =
            "The point of no return has been passed: the brokers that used the old servers are gone.";

    private PromotionDrafts() {}

    static List<StepDraft> of(SharedClusterMigration move, MetadataServers servers) {
        return List.of(promote(move, servers), retire(move, servers), leave(servers));
    }

    private static StepDraft promote(SharedClusterMigration move, MetadataServers servers) {
        String target = move.nodes().destination().name();
        List<PlannedServer> leaving = servers.promotion().leaving();
        return StepDraft.of(
                        "handing over",
                        "promote-zookeeper",
                        "Move the ZooKeeper votes to the servers of " + target,
                        new PromoteMetadata(
                                servers.servers(), servers.voters(), leaving, servers.connect(), move.destinationIds()),
                        PER_NODE.multipliedBy(servers.servers().size() + leaving.size()))
                .withReason("Only this cluster uses the ensemble, and Convoy may reconfigure it. So it stays one ensemble,"
                        + " nothing is stopped and no data has to be deleted. One vote changes at a"
                        + " time, the leader's last, and only while a majority of the new voters is"
                        + " up. If an answer is lost, Convoy checks the state before it continues.")
                .notUndone(PASSED);
    }

    private static StepDraft retire(SharedClusterMigration move, MetadataServers servers) {
        String source = move.nodes().source().name();
        return StepDraft.of(
                        "handing over",
                        "retire-zookeeper",
                        "Stop the ZooKeeper servers of " + source,
                        new RetireNodes(
                                source,
                                MetadataServers.SOFTWARE,
                                servers.version(),
                                servers.promotion().leaving().stream()
                                        .map(server -> node(server, source))
                                        .toList()),
                        PER_NODE)
                .withReason("They have no vote. While they run, they follow the leader and hold a copy of" + " all data.")
                .notUndone(PASSED);
    }

    private static PlannedNode node(PlannedServer server, String rack) {
        return new PlannedNode(
                server.node(), rack, Optional.of(server.parsedEndpoint().host()), Optional.empty(), Optional.of(server.id()));
    }

    private static StepDraft leave(MetadataServers servers) {
        return StepDraft.of(
                        "handing over",
                        "leave-zookeeper",
                        "Check that the old ZooKeeper servers are gone",
                        new LeaveServers(servers.servers(), servers.promotion().leaving()),
                        PER_NODE)
                .withReason("Whoever stops them may use other names for them. This step asks the servers themselves, and"
                        + " the leader.")
                .notUndone("This step changes nothing.");
    }
}
