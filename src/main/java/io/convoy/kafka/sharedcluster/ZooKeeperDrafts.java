package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.model.Objection;
import io.convoy.kafka.zookeeper.MetadataServers;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.KafkaStep.CleanMetadata;
import io.convoy.plan.model.KafkaStep.ForkMetadata;
import io.convoy.plan.model.KafkaStep.JoinObservers;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds the plan steps that migrate ZooKeeper metadata. The new servers join the ensemble as observers, and separate
 * from the old servers once all brokers use them.
 */
final class ZooKeeperDrafts {

    private static final Duration PER_NODE = Duration.ofMinutes(1);

    private ZooKeeperDrafts() {}

    static List<StepDraft> observers(SharedClusterMigration move, MetadataServers servers) {
        return List.of(provision(move, servers), join(move, servers));
    }

    private static StepDraft provision(SharedClusterMigration move, MetadataServers servers) {
        String target = move.nodes().destination().name();
        return StepDraft.of(
                        "provision",
                        "provision-zookeeper",
                        "Start " + servers.targets().size() + " ZooKeeper servers of " + target,
                        new ProvisionNodes(
                                target,
                                MetadataServers.SOFTWARE,
                                servers.version(),
                                servers.nodes(target),
                                servers.observing()),
                        PER_NODE.multipliedBy(servers.targets().size()))
                .withReason("As observers they have no vote, and the existing servers need no change and no restart. The"
                        + " new brokers use only them, so that the old servers are not needed in the end.")
                .undoneBy(
                        new RetireNodes(target, MetadataServers.SOFTWARE, servers.version(), servers.nodes(target)),
                        "The observers are deleted; the ensemble does not need them.");
    }

    private static StepDraft join(SharedClusterMigration move, MetadataServers servers) {
        String target = move.nodes().destination().name();
        return StepDraft.of(
                        "provision",
                        "join-zookeeper",
                        "Wait until the ZooKeeper servers of " + target + " have caught up",
                        new JoinObservers(
                                target, servers.servers(), servers.sourceNames(), Optional.of(servers.observing())),
                        PER_NODE)
                .withReason(
                        "A broker that starts with a lagging server would see outdated metadata. Convoy also compares the"
                                + " servers' effective settings with the plan, while a correction is still cheap.")
                .notUndone("This step changes nothing.");
    }

    static List<StepDraft> separation(SharedClusterMigration move, MetadataServers servers) {
        return servers.promotion().isPossible()
                ? PromotionDrafts.of(move, servers)
                : List.of(fork(move, servers), clean(servers));
    }

    private static StepDraft fork(SharedClusterMigration move, MetadataServers servers) {
        String target = move.nodes().destination().name();
        return StepDraft.of(
                        "separation",
                        "fork-zookeeper",
                        "Make the ZooKeeper servers of " + target + " a separate ensemble",
                        new ForkMetadata(
                                target,
                                servers.version(),
                                servers.servers(),
                                servers.alone(),
                                servers.connect(),
                                move.destinationIds()),
                        PER_NODE)
                .withReason(whyFork(servers))
                .notUndone("The point of no return has been passed.");
    }

    private static String whyFork(MetadataServers servers) {
        String why =
                "The observers restart as an ensemble without the old servers. The first one serves the brokers until"
                        + " the others are ready, so the brokers lose ZooKeeper only during its restart.";
        return servers.source().sharedWith().isEmpty()
                ? why
                        + " The old ensemble is not touched and can be switched off afterwards. Convoy does not move"
                        + " its votes instead, because: "
                        + Objection.sentence(servers.promotion().objections())
                : why + " The old ensemble is not touched: it stays for "
                        + String.join(
                                ", ",
                                servers.source().sharedWith().stream()
                                        .map(Object::toString)
                                        .toList())
                        + ".";
    }

    private static StepDraft clean(MetadataServers servers) {
        return StepDraft.of(
                        "separation",
                        "clean-zookeeper",
                        "Delete the data of other clusters from the new ensemble",
                        new CleanMetadata(servers.servers(), servers.sourceNames(), servers.chroot()),
                        PER_NODE)
                .withReason("The observers have copied all data of the old ensemble. Nothing is deleted before a test"
                        + " write on each side has shown that it does not reach the other side.")
                .notUndone("Only copies are deleted; the old ensemble holds the originals.");
    }
}
