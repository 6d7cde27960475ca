package io.convoy.engine.kafka.sharedcluster;

import io.convoy.engine.kafka.connection.Quorum;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.ZooKeeperServerState;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.KafkaVersion;
import io.convoy.engine.kafka.zookeeper.PromotionAssessment;
import io.convoy.engine.kafka.zookeeper.ZooKeeperMigration;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.GeneralWarning;
import io.convoy.migration.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that the KRaft quorum or the ZooKeeper ensemble that keeps a cluster's metadata can be moved to the new nodes.
 * The results are findings: notes, warnings and blocking errors that the migration plan shows to its reviewer.
 */
final class MetadataFindings {

    private static final String SUBJECT = "metadata";
    private static final int MAX_SERVER_ID = 255;

    private static final Finding REGISTERED_CONTROLLERS = GeneralWarning.REGISTERED_CONTROLLERS.toFinding(
            "Deleted controllers stay registered below metadata.version 4.4, also after a rollback. Kafka then refuses a metadata.version above their release.");

    private static final Finding KAFKA_4 = new Finding(
            Severity.NOTE,
            "upgrades",
            "The cluster stays on ZooKeeper, which Kafka 4 cannot use.",
            "After the move, upgrade to 3.9 and follow Kafka's migration to KRaft. Or move to a second cluster, which starts on KRaft.");

    private MetadataFindings() {}

    static List<Finding> of(SharedClusterMigration migration) {
        if (migration.quorum().isPresent()) {
            return Stream.of(
                            checkQuorum(
                                    migration.quorum().get(),
                                    migration.nodes().cluster().version()),
                            VoterFindings.of(new VoterChange(
                                    migration, migration.quorum().get())),
                            List.of(REGISTERED_CONTROLLERS))
                    .flatMap(List::stream)
                    .toList();
        }
        return migration
                .zookeeper()
                .map(zooKeeper -> Stream.of(
                                checkZooKeeper(zooKeeper),
                                EnsembleFindings.of(migration, zooKeeper),
                                StaticEnsembleFindings.of(zooKeeper),
                                List.of(KAFKA_4),
                                ZooKeeperSecurityFindings.of(
                                        JoiningBrokerSettings.buildTemplate(migration)
                                                .brokerConfiguration()
                                                .settings(),
                                        zooKeeper))
                        .flatMap(List::stream)
                        .toList())
                .orElseGet(
                        () -> List.of(
                                new Finding(
                                        Severity.BLOCKER,
                                        SUBJECT,
                                        "The cluster keeps its metadata in ZooKeeper, but the inventory does not say where.",
                                        "Set metadata.mode to zookeeper with its servers and chroot, and set target.zookeeperServers.")));
    }

    private static List<Finding> checkQuorum(Quorum quorum, String version) {
        if (!quorum.isStatic()) {
            return List.of();
        }
        String reason = "The quorum is static: its voters are set in controller.quorum.voters.";
        return KafkaVersion.parse(version).isBefore(4, 1)
                ? List.of(
                        new Finding(
                                Severity.BLOCKER,
                                SUBJECT,
                                reason,
                                "Upgrade Kafka to 4.1 or later first. On 3.9 the quorum upgrade reports success but"
                                        + " does nothing. Or move to a second cluster, if the order of records may be given up (target.orderMatters)."))
                : List.of(new Finding(
                        Severity.WARNING,
                        SUBJECT,
                        reason,
                        "The plan makes it dynamic while it runs. This cannot be undone. Remove"
                                + " controller.quorum.voters from the configuration files of brokers that stay."));
    }

    private static List<Finding> checkZooKeeper(ZooKeeperMigration zooKeeper) {
        List<Finding> findings = new ArrayList<>();
        if (zooKeeper.targets().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SUBJECT,
                    "The inventory does not name the ZooKeeper servers that take over the metadata.",
                    "Set target.zookeeperServers to an odd number of servers."));
        }
        if (zooKeeper.targets().size() % 2 == 0 && !zooKeeper.targets().isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    SUBJECT,
                    zooKeeper.targets().size() + " ZooKeeper servers tolerate no more failures than one server less.",
                    "Name an odd number of servers in target.zookeeperServers."));
        }
        Set<Endpoint> overlapping = new HashSet<>(zooKeeper.targets());
        overlapping.retainAll(zooKeeper.sources());
        if (!overlapping.isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SUBJECT,
                    "ZooKeeper servers that are both source and target: "
                            + MigrationBlocker.abbreviateList(overlapping),
                    "Name servers in target.zookeeperServers that are not in metadata.servers."));
        }
        findings.addAll(checkEnsemble(zooKeeper));
        if (zooKeeper.source().sharedWith().isEmpty()) {
            findings.addAll(explainPromotion(zooKeeper.promotion()));
        }
        return findings;
    }

    /**
     * Tells the reviewer how the new ZooKeeper servers will take over. If they can replace the voters of the existing
     * ensemble, a warning says that the old servers will be stopped. Otherwise, notes explain why the new servers will
     * form a separate ensemble.
     */
    private static List<Finding> explainPromotion(PromotionAssessment promotion) {
        if (promotion.isPossible()) {
            return List.of(new Finding(
                    Severity.WARNING,
                    SUBJECT,
                    "The ZooKeeper servers "
                            + MigrationBlocker.abbreviateList(promotion.oldVoters().stream()
                                    .map(PlannedServer::endpoint)
                                    .toList())
                            + " give up their votes and are stopped.",
                    "If another application uses them, say so in metadata.sharedWith, or remove metadata.credentials."
                            + " Then the new servers form a separate ensemble and the old ones are not touched. Your"
                            + " configuration management must not overwrite what ZooKeeper writes to zoo.cfg."));
        }
        return promotion.blockers().stream()
                .map(blocker -> new Finding(
                        Severity.NOTE,
                        SUBJECT,
                        "The new ZooKeeper servers form a separate ensemble instead of taking over the votes of the"
                                + " old ones: "
                                + blocker.reason() + ".",
                        blocker.remedy()))
                .toList();
    }

    private static List<Finding> checkEnsemble(ZooKeeperMigration zooKeeper) {
        List<Finding> findings = new ArrayList<>();
        boolean isStandalone = zooKeeper.ensemble().states().stream()
                .anyMatch(state -> state.hasMode(ZooKeeperServerState.ServerMode.STANDALONE));
        if (isStandalone) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SUBJECT,
                    "The ZooKeeper server runs standalone, so no server can join it.",
                    (zooKeeper.ensemble().hasStaticMembership() ? "Upgrade it to ZooKeeper 3.5 or later. " : "")
                            + "Set server.1=… and standaloneEnabled=false and restart it as a quorum of one. This takes two"
                            + " seconds, which brokers tolerate."));
        } else if (!zooKeeper.ensemble().nonVotingServers().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SUBJECT,
                    "ZooKeeper servers that do not vote: "
                            + MigrationBlocker.abbreviateList(zooKeeper.ensemble().nonVotingServers().stream()
                                    .map(state -> state.endpoint() + " " + state.mode())
                                    .toList()),
                    "Start them again, or correct metadata.servers; for a TLS port, add securityProtocol: SSL there. Observers may join only when all servers of the"
                            + " ensemble vote."));
        }
        int highestId = zooKeeper.newServers().stream()
                .mapToInt(server -> server.id())
                .max()
                .orElse(0);
        if (highestId > MAX_SERVER_ID) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SUBJECT,
                    "ZooKeeper server ids go up to " + MAX_SERVER_ID + ", but the new servers would get ids up to "
                            + highestId + ".",
                    "Move clusters that share the ensemble one after the other, without naming each other in"
                            + " sharedWith."));
        }
        return findings;
    }
}
