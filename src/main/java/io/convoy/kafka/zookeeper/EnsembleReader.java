package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.EnsembleView;
import io.convoy.kafka.model.ZooKeeperServerState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the state of the ZooKeeper ensemble that keeps a Kafka cluster's metadata, as input for planning its migration.
 * This includes whether promotion is possible, that is, whether new servers can take over the ensemble's votes by
 * dynamic reconfiguration.
 */
public final class EnsembleReader {

    private static final Pattern CLUSTER_ID = Pattern.compile("\"id\"\\s*:\\s*\"([^\"]+)\"");

    private EnsembleReader() {}

    /**
     * Reads the ensemble and combines it with the inventory's new servers; empty if the inventory names no ZooKeeper.
     */
    public static Optional<ZooKeeperMigration> readMigration(Cluster cluster) {
        return cluster.match(cassandra -> Optional.empty(), EnsembleReader::readForKafka);
    }

    private static Optional<ZooKeeperMigration> readForKafka(KafkaCluster cluster) {
        List<Endpoint> targets =
                cluster.target().map(target -> target.zookeeperServers()).orElse(List.of());
        return cluster.metadata()
                .filter(metadata -> metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER)
                .map(metadata -> buildMigration(cluster, metadata, targets));
    }

    private static ZooKeeperMigration buildMigration(
            KafkaCluster cluster, KafkaMetadata metadata, List<Endpoint> targets) {
        EnsembleView ensemble =
                readEnsemble(metadata.servers(), metadata.chroot().orElse(""));
        PromotionAssessment promotion = PromotionAssessor.assess(metadata, ensemble);
        return new ZooKeeperMigration(
                cluster.name(),
                metadata,
                targets,
                ensemble,
                promotion,
                promotion.isPossible() ? List.of() : findProtectedPaths(metadata.servers(), metadata.chroot()),
                Provisioning.of(cluster).zooKeeperSettings());
    }

    /**
     * Finds the znodes of other applications that ACLs protect from deletion. Only the top two levels of each
     * application's tree are checked, because an application that uses ACLs protects those levels too.
     */
    private static List<String> findProtectedPaths(List<Endpoint> servers, Optional<String> chroot) {
        try (ZnodeClient znodes = ZnodeClient.connect(servers)) {
            return ExternalZnodes.findPaths(znodes, chroot.orElse("/")).stream()
                    .filter(path -> znodes.isDeleteProtected(path)
                            || znodes.listChildren(path).stream()
                                    .anyMatch(child -> znodes.isDeleteProtected(path + "/" + child)))
                    .toList();
        } catch (UnreachableKafkaException e) {
            // A separate planning check reports an unreachable ensemble, so the error is ignored here.
            return List.of();
        }
    }

    private static EnsembleView readEnsemble(List<Endpoint> servers, String chroot) {
        List<ZooKeeperServerState> states =
                servers.stream().map(FourLetterCommands::readState).toList();
        List<Endpoint> servingServers = states.stream()
                .filter(state -> state.version().isPresent())
                .map(ZooKeeperServerState::endpoint)
                .toList();
        if (servingServers.isEmpty()) {
            return new EnsembleView(EnsembleConfig.parse(""), states);
        }
        return new EnsembleView(
                readMembership(servingServers),
                states,
                servingServers.stream()
                        .map(FourLetterCommands::readSettings)
                        .filter(settings -> !settings.isEmpty())
                        .findFirst()
                        .orElse(Map.of()),
                servingServers.stream()
                        .map(server -> readRegistration(server, chroot))
                        .toList());
    }

    private static EnsembleConfig readMembership(List<Endpoint> servers) {
        return servers.stream()
                .map(server -> FourLetterCommands.readMembership(server).withAddressOf(server))
                .filter(config -> !config.servers().isEmpty())
                .findFirst()
                .orElseGet(() -> readStoredMembership(servers.get(0)));
    }

    /**
     * Reads the ensemble's members from the znode {@code /zookeeper/config}, which unlike the {@code conf} command
     * needs no entry in {@code 4lw.commands.whitelist}. The znode holds the addresses from this server's own
     * configuration, so a wildcard address is replaced with this server's real one.
     */
    private static EnsembleConfig readStoredMembership(Endpoint server) {
        try (ZnodeClient znodes = ZnodeClient.connect(server)) {
            return znodes.readConfig().withAddressOf(server);
        }
    }

    /** Reads the Kafka cluster id and the ids of the registered brokers, as one ZooKeeper server sees them. */
    private static EnsembleView.Registration readRegistration(Endpoint server, String chroot) {
        try (ZnodeClient znodes = ZnodeClient.connect(server)) {
            znodes.sync();
            return new EnsembleView.Registration(
                    server,
                    znodes.readText(chroot + "/cluster/id")
                            .flatMap(json -> CLUSTER_ID.matcher(json).results().findFirst())
                            .map(id -> id.group(1)),
                    znodes.listChildren(chroot + "/brokers/ids").stream()
                            .map(Integer::valueOf)
                            .collect(Collectors.toSet()));
        }
    }
}
