package io.convoy.kafka.sharedcluster;

import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.ServerState;
import io.convoy.kafka.sharedcluster.Circumstances.Version;
import io.convoy.kafka.zookeeper.MetadataServers;
import io.convoy.kafka.zookeeper.Promotion;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import io.convoy.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Produces plan findings about the KRaft quorum or the ZooKeeper ensemble that keeps a cluster's metadata. */
final class MetadataFindings {

    private static final String PLACE = "metadata";
    private static final int HIGHEST_ID = 255;

    private MetadataFindings() {}

    static List<Finding> of(SharedClusterMigration move) {
        if (move.quorum().isPresent()) {
            return Stream.concat(
                            ofQuorum(move.quorum().get(), move.nodes().cluster().version()).stream(),
                            VoterFindings.of(new VoterChange(move, move.quorum().get())).stream())
                    .toList();
        }
        return move.zookeeper()
                .map(servers -> Stream.of(
                                ofZooKeeper(servers),
                                EnsembleFindings.of(move, servers),
                                ZooKeeperSecurity.of(move.inherited(), servers))
                        .flatMap(List::stream)
                        .toList())
                .orElseGet(
                        () -> List.of(
                                new Finding(
                                        Severity.BLOCKER,
                                        PLACE,
                                        "The cluster keeps its metadata in ZooKeeper, but the inventory does not say where.",
                                        "Set metadata.mode to zookeeper with its servers and chroot, and set target.zookeeperServers.")));
    }

    private static List<Finding> ofQuorum(Quorum quorum, String version) {
        if (!quorum.isStatic()) {
            return List.of();
        }
        String reason = "The quorum is static: its voters are set in controller.quorum.voters.";
        return Version.parse(version).isBefore(4, 1)
                ? List.of(new Finding(
                        Severity.BLOCKER,
                        PLACE,
                        reason,
                        "Upgrade Kafka to 4.1 or later first. On 3.9 the quorum upgrade reports success but"
                                + " does nothing."))
                : List.of(new Finding(
                        Severity.WARNING,
                        PLACE,
                        reason,
                        "The plan makes it dynamic while it runs. This cannot be undone. Remove"
                                + " controller.quorum.voters from the configuration files of brokers that stay."));
    }

    private static List<Finding> ofZooKeeper(MetadataServers servers) {
        List<Finding> findings = new ArrayList<>();
        if (servers.targets().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    PLACE,
                    "The inventory does not name the ZooKeeper servers that take over the metadata.",
                    "Set target.zookeeperServers to an odd number of servers."));
        }
        if (servers.targets().size() % 2 == 0 && !servers.targets().isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    PLACE,
                    servers.targets().size() + " ZooKeeper servers tolerate no more failures than one server less.",
                    "Name an odd number of servers in target.zookeeperServers."));
        }
        Set<Endpoint> both = new HashSet<>(servers.targets());
        both.retainAll(servers.sources());
        if (!both.isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    PLACE,
                    "ZooKeeper servers that are both source and target: " + Objection.names(both),
                    "Name servers in target.zookeeperServers that are not in metadata.servers."));
        }
        findings.addAll(ofEnsemble(servers));
        if (servers.source().sharedWith().isEmpty()) {
            findings.addAll(ofPromotion(servers.promotion()));
        }
        return findings;
    }

    private static List<Finding> ofPromotion(Promotion promotion) {
        if (promotion.isPossible()) {
            return List.of(new Finding(
                    Severity.WARNING,
                    PLACE,
                    "The ZooKeeper servers "
                            + Objection.names(promotion.leaving().stream()
                                    .map(PlannedServer::endpoint)
                                    .toList())
                            + " give up their votes and are stopped.",
                    "If another application uses them, say so in metadata.sharedWith, or remove metadata.credentials."
                            + " Then the new servers form a separate ensemble and the old ones are not touched. Your"
                            + " configuration management must not overwrite what ZooKeeper writes to zoo.cfg."));
        }
        return promotion.objections().stream()
                .map(objection -> new Finding(
                        Severity.NOTE,
                        PLACE,
                        "The new ZooKeeper servers form a separate ensemble instead of taking over the votes of the"
                                + " old ones: "
                                + objection.reason() + ".",
                        objection.remedy()))
                .toList();
    }

    private static List<Finding> ofEnsemble(MetadataServers servers) {
        List<Finding> findings = new ArrayList<>();
        boolean alone = servers.seen().states().stream().anyMatch(state -> state.is(ServerState.Condition.STANDALONE));
        if (alone) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    PLACE,
                    "The ZooKeeper server runs standalone, so no server can join it.",
                    "Set server.1=… and standaloneEnabled=false and restart it as a quorum of one. This takes two"
                            + " seconds, which brokers tolerate."));
        } else if (!servers.seen().ill().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    PLACE,
                    "ZooKeeper servers that do not vote: "
                            + Objection.names(servers.seen().ill().stream()
                                    .map(state -> state.endpoint() + " " + state.condition())
                                    .toList()),
                    "Start them again, or correct metadata.servers. Observers may join only when all servers of the"
                            + " ensemble vote."));
        }
        int highest =
                servers.servers().stream().mapToInt(server -> server.id()).max().orElse(0);
        if (highest > HIGHEST_ID) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    PLACE,
                    "ZooKeeper server ids go up to " + HIGHEST_ID + ", but the new servers would get ids up to "
                            + highest + ".",
                    "Move clusters that share the ensemble one after the other, without naming each other in"
                            + " sharedWith."));
        }
        return findings;
    }
}
