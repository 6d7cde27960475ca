package io.convoy.inventory.store;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.NodeRoute;
import io.convoy.inventory.model.Ownership;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A migration that has succeeded, from which the cluster's new inventory entry is derived.
 *
 * @param before the cluster's inventory entry from before the migration, including its migration target
 * @param strategy the strategy that was used, even if the inventory left the choice to Convoy
 */
record CompletedMigration(Cluster before, String strategy) {

    /** The strategies that create a new Kafka cluster, which always uses KRaft. */
    private static final Set<String> TWO_CLUSTER_STRATEGIES = Set.of("kafka-mirror-maker", "kafka-drain-out");

    /** Returns whether the migration has changed the cluster's nodes. */
    boolean hasNewNodes() {
        return !listTargetDatacenters(before).isEmpty();
    }

    /**
     * Returns the inventory entry that describes the cluster after the migration: the target's datacenters replace the
     * retired ones, and the {@code target} section is gone.
     *
     * @param observedAddresses the addresses of the cluster's members, used if the inventory names no node addresses
     */
    Cluster toMigratedCluster(List<String> observedAddresses) {
        MigrationTarget target = before.target().orElseThrow();
        List<Datacenter> datacenters = Stream.concat(
                        before.datacenters().stream().filter(datacenter -> !isRetired(datacenter)),
                        target.datacenters().stream().map(TargetDatacenter::datacenter))
                .toList();
        Optional<Access> access = accessAfter(target, datacenters, observedAddresses);
        Map<String, String> labels = new TreeMap<>(before.labels());
        labels.remove(KafkaCluster.MANAGED_BY_LABEL);
        if (target.part().isPresent()) {
            labels.remove(ExistingTarget.TENANT_LABEL);
        }
        if (target.existing().isPresent()) {
            labels.put(
                    ExistingTarget.TENANT_LABEL,
                    target.datacenters().get(0).datacenter().name());
        }
        ClusterProfile profile = new ClusterProfile(
                before.name(),
                target.provisioning().version().orElse(before.version()),
                new Ownership(before.environment(), before.tier(), before.owner(), labels),
                before.dataSize());
        return before.match(
                cassandra -> new CassandraCluster(profile, datacenters, access, Optional.empty()),
                kafka ->
                        new KafkaCluster(profile, datacenters, access, Optional.empty(), metadataAfter(kafka, target)));
    }

    /**
     * Returns the cluster with its datacenters and target from before the migration, but with its current data size and
     * {@code standing}, that is, its environment, owner, tier and labels.
     */
    Cluster asPlanned(Cluster current) {
        return toClusterBefore(current.profile().standing(), current.dataSize());
    }

    /** Returns the entry as {@link #asPlanned} does, and with the label that {@link #toMigratedCluster} has removed. */
    Cluster toRestoredCluster(Cluster current) {
        Map<String, String> labels = new TreeMap<>(current.labels());
        Optional.ofNullable(before.labels().get(KafkaCluster.MANAGED_BY_LABEL))
                .ifPresent(service -> labels.putIfAbsent(KafkaCluster.MANAGED_BY_LABEL, service));
        return toClusterBefore(
                new Ownership(current.environment(), current.tier(), current.owner(), labels), current.dataSize());
    }

    private Cluster toClusterBefore(Ownership ownership, Optional<ByteSize> dataSize) {
        ClusterProfile profile = new ClusterProfile(before.name(), before.version(), ownership, dataSize);
        return before.match(
                cassandra -> new CassandraCluster(profile, before.datacenters(), before.access(), before.target()),
                kafka -> new KafkaCluster(
                        profile, before.datacenters(), before.access(), before.target(), kafka.metadata()));
    }

    /**
     * Detects an imported inventory entry that was not updated after this migration. Such an entry still lists the old
     * datacenters, and has either the same migration target or none.
     *
     * @return this migration rebased on the imported entry, so that edits to fields such as the owner are kept; empty
     *     if the entry is not outdated
     */
    Optional<CompletedMigration> matchStaleImport(Cluster imported) {
        boolean hasOldDatacenters = imported.kind() == before.kind()
                && collectNames(imported.datacenters().stream().map(datacenter -> datacenter
                                .findAmong(before.datacenters())
                                .filter(old -> !collectNames(before.newDatacenters().stream())
                                        .contains(datacenter.name()))
                                .orElse(datacenter)))
                        .equals(collectNames(before.datacenters().stream()));
        if (!hasOldDatacenters) {
            return Optional.empty();
        }
        if (imported.newDatacenters().isEmpty()) {
            return Optional.of(new CompletedMigration(asPlanned(imported), strategy));
        }
        return collectNames(listTargetDatacenters(imported).stream().map(TargetDatacenter::datacenter))
                        .equals(collectNames(
                                listTargetDatacenters(before).stream().map(TargetDatacenter::datacenter)))
                ? Optional.of(new CompletedMigration(imported, strategy))
                : Optional.empty();
    }

    private boolean isRetired(Datacenter datacenter) {
        return before.replacedDatacenters().contains(datacenter);
    }

    /**
     * Returns the connection settings after the migration: the target's if the cluster moved to Kubernetes or a second
     * Kafka cluster replaced it, and otherwise the old ones with updated contact points.
     */
    private Optional<Access> accessAfter(
            MigrationTarget target, List<Datacenter> datacenters, List<String> observedAddresses) {
        if (before.movesToKubernetes()) {
            return target.access().map(this::completeWithOldLogins);
        }
        Optional<Access> targetAccess = target.access().filter(ignored -> TWO_CLUSTER_STRATEGIES.contains(strategy));
        if (targetAccess.filter(access -> !access.contactPoints().isEmpty()).isPresent()) {
            return targetAccess;
        }
        List<String> inventoryAddresses = datacenters.stream()
                .flatMap(datacenter -> datacenter.nodes(before.name()).stream())
                .flatMap(node -> node.address().stream())
                .toList();
        return targetAccess
                .or(before::access)
                .map(access -> new Access(
                        contactPointsAfter(
                                target, inventoryAddresses.isEmpty() ? observedAddresses : inventoryAddresses),
                        access.credentials(),
                        access.jmx(),
                        access.security(),
                        access.route(),
                        access.kubernetes(),
                        access.reaper()));
    }

    /**
     * Returns the cluster's contact points after the migration: the first three of the given addresses, or more if the
     * cluster had more contact points before. They keep the old port, unless the target sets {@code
     * native_transport_port}. The old contact points stay if no datacenter was retired or no address is given.
     */
    private List<Endpoint> contactPointsAfter(MigrationTarget target, List<String> addresses) {
        List<Endpoint> oldContactPoints =
                before.access().map(Access::contactPoints).orElse(List.of());
        if (oldContactPoints.isEmpty()
                || addresses.isEmpty()
                || before.datacenters().stream().noneMatch(this::isRetired)) {
            return oldContactPoints;
        }
        int port = Optional.ofNullable(target.provisioning().settings().get("native_transport_port"))
                .filter(configuredPort ->
                        configuredPort.matches("[1-9]\\d{0,4}") && Integer.parseInt(configuredPort) <= 65_535)
                .map(Integer::parseInt)
                .orElse(oldContactPoints.get(0).port());
        return addresses.stream()
                .limit(Math.max(3, oldContactPoints.size()))
                .map(address -> new Endpoint(address, port))
                .toList();
    }

    /**
     * Completes the connection settings of a Cassandra cluster that has moved to Kubernetes with those from before the
     * move. The old credentials remain valid, because the new K8ssandraCluster joined the old ring. The old contact
     * points are not copied, because pod addresses are looked up in Kubernetes.
     */
    private Access completeWithOldLogins(Access targetAccess) {
        return before.access()
                .map(oldAccess -> new Access(
                        targetAccess.contactPoints(),
                        targetAccess.credentials().or(oldAccess::credentials),
                        targetAccess.jmx().or(oldAccess::jmx),
                        targetAccess.security(),
                        targetAccess.route().equals(NodeRoute.DIRECT) ? oldAccess.route() : targetAccess.route(),
                        targetAccess.kubernetes(),
                        targetAccess.reaper()))
                .orElse(targetAccess);
    }

    private Optional<KafkaMetadata> metadataAfter(KafkaCluster kafka, MigrationTarget target) {
        if (TWO_CLUSTER_STRATEGIES.contains(strategy)) {
            return Optional.of(KafkaMetadata.KRAFT);
        }
        return kafka.metadata()
                .map(oldMetadata -> oldMetadata.mode() == KafkaMetadata.Mode.KRAFT
                                || target.zookeeperServers().isEmpty()
                        ? oldMetadata
                        : new KafkaMetadata(
                                oldMetadata.mode(),
                                target.zookeeperServers(),
                                oldMetadata.chroot(),
                                List.of(),
                                oldMetadata.credentials(),
                                oldMetadata.tls()));
    }

    private static List<TargetDatacenter> listTargetDatacenters(Cluster cluster) {
        return cluster.target().map(MigrationTarget::datacenters).orElse(List.of());
    }

    private static Set<String> collectNames(Stream<Datacenter> datacenters) {
        return datacenters.map(Datacenter::name).collect(Collectors.toSet());
    }
}
