package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.EnsembleView;
import io.convoy.kafka.model.ServerState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the ZooKeeper ensemble that keeps a Kafka cluster's metadata. */
public final class MetadataLook {

    private static final Pattern CLUSTER_ID = Pattern.compile("\"id\"\\s*:\\s*\"([^\"]+)\"");

    private MetadataLook() {}

    /**
     * Reads the ensemble and combines it with the inventory's new servers; empty if the inventory names no ZooKeeper.
     */
    public static Optional<MetadataServers> at(Cluster cluster) {
        return cluster.match(cassandra -> Optional.empty(), MetadataLook::at);
    }

    private static Optional<MetadataServers> at(KafkaCluster cluster) {
        List<Endpoint> targets =
                cluster.target().map(target -> target.zookeeperServers()).orElse(List.of());
        return cluster.metadata()
                .filter(metadata -> metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER)
                .map(metadata -> look(cluster, metadata, targets));
    }

    private static MetadataServers look(KafkaCluster cluster, KafkaMetadata metadata, List<Endpoint> targets) {
        EnsembleView seen = look(metadata.servers(), metadata.chroot().orElse(""));
        Promotion promotion = PromotionLook.at(metadata, seen);
        return new MetadataServers(
                cluster.name(),
                metadata,
                targets,
                seen,
                promotion,
                promotion.isPossible() ? List.of() : guarded(metadata.servers(), metadata.chroot()),
                Provisioning.of(cluster).zooKeeperSettings());
    }

    /**
     * Finds the external paths that ACLs protect. Only the top two levels are checked, because an application that uses
     * ACLs protects those too.
     */
    private static List<String> guarded(List<Endpoint> servers, Optional<String> chroot) {
        try (MetadataTree tree = MetadataTree.of(servers)) {
            return ForeignZnodes.of(tree, chroot.orElse("/")).stream()
                    .filter(path -> tree.isGuarded(path)
                            || tree.children(path).stream().anyMatch(child -> tree.isGuarded(path + "/" + child)))
                    .toList();
        } catch (UnreachableKafkaException e) {
            // An unreachable ensemble is reported by another finding.
            return List.of();
        }
    }

    private static EnsembleView look(List<Endpoint> servers, String chroot) {
        List<ServerState> states =
                servers.stream().map(FourLetterCommands::state).toList();
        List<Endpoint> serving = states.stream()
                .filter(state -> state.version().isPresent())
                .map(ServerState::endpoint)
                .toList();
        if (serving.isEmpty()) {
            return new EnsembleView(EnsembleConfig.parse(""), states);
        }
        return new EnsembleView(
                members(serving),
                states,
                serving.stream()
                        .map(FourLetterCommands::settings)
                        .filter(settings -> !settings.isEmpty())
                        .findFirst()
                        .orElse(Map.of()),
                serving.stream().map(server -> registration(server, chroot)).toList());
    }

    private static EnsembleConfig members(List<Endpoint> servers) {
        return servers.stream()
                .map(server -> FourLetterCommands.membership(server).withAddressOf(server))
                .filter(config -> !config.servers().isEmpty())
                .findFirst()
                .orElseGet(() -> stored(servers.get(0)));
    }

    /**
     * Reads {@code /zookeeper/config}, which needs no whitelist. Each server stores the member addresses there as they
     * are written in its own configuration.
     */
    private static EnsembleConfig stored(Endpoint server) {
        try (MetadataTree tree = MetadataTree.of(server)) {
            return tree.config().withAddressOf(server);
        }
    }

    private static EnsembleView.Registration registration(Endpoint server, String chroot) {
        try (MetadataTree tree = MetadataTree.of(server)) {
            tree.sync();
            return new EnsembleView.Registration(
                    server,
                    tree.text(chroot + "/cluster/id")
                            .flatMap(json -> CLUSTER_ID.matcher(json).results().findFirst())
                            .map(id -> id.group(1)),
                    tree.children(chroot + "/brokers/ids").stream()
                            .map(Integer::valueOf)
                            .collect(Collectors.toSet()));
        }
    }
}
