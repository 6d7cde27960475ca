package io.convoy.kafka.sharedcluster;

import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.EnsembleView;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.zookeeper.MetadataServers;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the inventory names the ZooKeeper ensemble that the brokers use, and that the new servers can join it as
 * planned.
 */
final class EnsembleFindings {

    private static final String CONNECT = "zookeeper.connect";
    private static final Pattern LOOPBACK =
            Pattern.compile("(?i)(ip6-)?localhost(\\.localdomain)?|127(\\.\\d+){3}|\\[?[0:]+:1]?");

    private EnsembleFindings() {}

    static List<Finding> of(SharedClusterMigration move, MetadataServers servers) {
        return Stream.of(
                        otherEnsemble(move, servers).stream(),
                        unreachableMembers(servers).stream(),
                        sharedHosts(servers).stream(),
                        servers.settings().objections().stream()
                                .map(objection -> blocker(objection.reason(), objection.remedy())),
                        assumedLimits(servers).stream())
                .flatMap(findings -> findings)
                .toList();
    }

    /**
     * Checks that the inventory's servers are the brokers' ensemble. It compares their data, not their names, because
     * brokers may reach the same ensemble by other names or members. A copy left by an earlier migration has the
     * cluster's id but no broker sessions.
     */
    private static Optional<Finding> otherEnsemble(SharedClusterMigration move, MetadataServers servers) {
        List<String> strangers = move.observed().stream()
                .flatMap(view -> servers.seen().registrations().stream().flatMap(held -> mismatch(view, held).stream()))
                .toList();
        if (strangers.isEmpty()) {
            return Optional.empty();
        }
        String connect = Optional.ofNullable(move.inherited().settings().get(CONNECT))
                .map(value -> " (" + value + ")")
                .orElse("");
        return Optional.of(blocker(
                "metadata.servers and metadata.chroot do not match the brokers' " + CONNECT + connect + ". Under "
                        + servers.chroot() + ", " + String.join("; ", strangers) + ".",
                "Set them to the servers and the path of " + CONNECT + ". New brokers would otherwise get other"
                        + " metadata than the old ones."));
    }

    private static Optional<String> mismatch(KafkaView view, EnsembleView.Registration held) {
        if (!held.clusterId().equals(Optional.of(view.clusterId()))) {
            return Optional.of(held.server() + " holds "
                    + held.clusterId().map(id -> "another cluster, " + id).orElse("no Kafka cluster"));
        }
        List<Integer> missing = view.brokers().stream()
                .map(broker -> broker.id().value())
                .filter(id -> !held.brokers().contains(id))
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(held.server() + " holds a copy in which the running brokers " + missing
                        + " are not registered");
    }

    private static Optional<Finding> unreachableMembers(MetadataServers servers) {
        EnsembleConfig config = servers.seen().config();
        boolean areTargetsRemote = servers.targets().stream().anyMatch(target -> !isLoopback(target.host()));
        List<String> unreachable = config.servers().keySet().stream()
                .filter(id -> config.wildcards().contains(id) || (areTargetsRemote && isLoopback(config.hostOf(id))))
                .map(id -> "server." + id + " as " + config.hostOf(id))
                .toList();
        return unreachable.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        blocker(
                                "The ensemble names " + Objection.names(unreachable)
                                        + ", which the new servers cannot reach.",
                                "Write addresses that other hosts can reach into the old servers' zoo.cfg, and restart them one by"
                                        + " one. A server may name itself 0.0.0.0 if metadata.servers has such an address for it."));
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    /**
     * Checks that each new server has its own host, because all of them get the quorum and election ports of the first
     * old server.
     */
    private static Optional<Finding> sharedHosts(MetadataServers servers) {
        Set<String> taken =
                servers.sources().stream().map(Endpoint::host).collect(Collectors.toCollection(HashSet::new));
        List<Endpoint> colliding = new ArrayList<>();
        for (Endpoint target : servers.targets()) {
            if (!servers.sources().contains(target) && !taken.add(target.host())) {
                colliding.add(target);
            }
        }
        return colliding.isEmpty()
                ? Optional.empty()
                : Optional.of(blocker(
                        "New ZooKeeper servers that would share an address, and so the quorum ports, with another server: "
                                + Objection.names(colliding) + ".",
                        "Give each server in target.zookeeperServers an address of its own."));
    }

    private static Optional<Finding> assumedLimits(MetadataServers servers) {
        List<String> assumed = servers.settings().assumed();
        return assumed.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.NOTE,
                        "metadata",
                        "Not checked, because the old ZooKeeper servers do not answer the command conf: "
                                + String.join(", ", assumed) + ". The new servers get ZooKeeper's usual values.",
                        "If the old servers have other values, copy them to target.settings as zoo.cfg/tickTime and so on,"
                                + " or add conf to their 4lw.commands.whitelist."));
    }

    private static Finding blocker(String message, String remedy) {
        return new Finding(Severity.BLOCKER, "metadata", message, remedy);
    }
}
