package io.convoy.inventory.store;

import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.model.Ownership;
import io.convoy.inventory.model.Route;
import io.convoy.inventory.model.Target;
import io.convoy.inventory.model.Target.TargetDatacenter;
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
 * @param before the cluster as it was planned, with its target
 * @param strategy the strategy that was used, even if the inventory left the choice to Convoy
 */
record CompletedMove(Cluster before, String strategy) {

    /** The strategies that create a new Kafka cluster, which always uses KRaft. */
    private static final Set<String> TWO_CLUSTER_STRATEGIES = Set.of("kafka-mirror-maker", "kafka-drain-out");

    /** Returns whether the migration has changed the cluster's nodes. */
    boolean hasNewNodes() {
        return !targets(before).isEmpty();
    }

    /**
     * Returns the cluster as it is after the migration, without a target.
     *
     * @param observedAddresses the addresses of the cluster's members, used if the inventory names no node addresses
     */
    Cluster after(List<String> observedAddresses) {
        Target target = before.target().orElseThrow();
        List<Datacenter> datacenters = Stream.concat(
                        before.datacenters().stream().filter(datacenter -> !isRetired(datacenter)),
                        target.datacenters().stream().map(TargetDatacenter::datacenter))
                .toList();
        Optional<Access> access = accessAfter(target, datacenters, observedAddresses);
        Map<String, String> labels = new TreeMap<>(before.labels());
        labels.remove(KafkaCluster.RUN_BY);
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
     * Returns the cluster with its datacenters and target from before the migration, but with its current owner, tier
     * and labels.
     */
    Cluster asPlanned(Cluster current) {
        ClusterProfile profile = new ClusterProfile(
                before.name(), before.version(), current.profile().standing(), current.dataSize());
        return before.match(
                cassandra -> new CassandraCluster(profile, before.datacenters(), before.access(), before.target()),
                kafka -> new KafkaCluster(
                        profile, before.datacenters(), before.access(), before.target(), kafka.metadata()));
    }

    /**
     * Recognises a file that was not updated after the migration: it has the old datacenters, and the same target or
     * none.
     *
     * @return this migration with all other values taken from the file; empty if the file is not stale
     */
    Optional<CompletedMove> restatedBy(Cluster imported) {
        boolean isOldSide = imported.kind() == before.kind()
                && names(imported.datacenters().stream()).equals(names(before.datacenters().stream()));
        if (!isOldSide) {
            return Optional.empty();
        }
        if (imported.target().isEmpty()) {
            return Optional.of(new CompletedMove(asPlanned(imported), strategy));
        }
        return names(targets(imported).stream().map(TargetDatacenter::datacenter))
                        .equals(names(targets(before).stream().map(TargetDatacenter::datacenter)))
                ? Optional.of(new CompletedMove(imported, strategy))
                : Optional.empty();
    }

    /**
     * Returns whether the migration has retired the datacenter. A Kafka cluster always leaves one: its first, unless
     * the target names another.
     */
    private boolean isRetired(Datacenter datacenter) {
        Optional<String> implied = before.kind() == Kind.KAFKA
                ? Optional.of(before.datacenters().get(0).name())
                : Optional.empty();
        return targets(before).stream()
                .anyMatch(planned -> planned.replaces().or(() -> implied).equals(Optional.of(datacenter.name())));
    }

    private Optional<Access> accessAfter(Target target, List<Datacenter> datacenters, List<String> observedAddresses) {
        if (before.movesToKubernetes()) {
            return target.access().map(this::completeWithOldLogins);
        }
        Optional<Access> own = target.access().filter(any -> TWO_CLUSTER_STRATEGIES.contains(strategy));
        if (own.filter(access -> !access.contactPoints().isEmpty()).isPresent()) {
            return own;
        }
        List<String> named = datacenters.stream()
                .flatMap(datacenter -> datacenter.nodes(before.name()).stream())
                .flatMap(node -> node.address().stream())
                .toList();
        return own.or(before::access)
                .map(access -> new Access(
                        contactPoints(target, named.isEmpty() ? observedAddresses : named),
                        access.credentials(),
                        access.jmx(),
                        access.security(),
                        access.route(),
                        access.kubernetes(),
                        access.reaper()));
    }

    private List<Endpoint> contactPoints(Target target, List<String> addresses) {
        List<Endpoint> old = before.access().map(Access::contactPoints).orElse(List.of());
        if (old.isEmpty()
                || addresses.isEmpty()
                || before.datacenters().stream().noneMatch(this::isRetired)) {
            return old;
        }
        int port = Optional.ofNullable(target.provisioning().settings().get("native_transport_port"))
                .filter(chosen -> chosen.matches("[1-9]\\d{0,4}") && Integer.parseInt(chosen) <= 65_535)
                .map(Integer::parseInt)
                .orElse(old.get(0).port());
        return addresses.stream()
                .limit(Math.max(3, old.size()))
                .map(address -> new Endpoint(address, port))
                .toList();
    }

    /**
     * Fills the target's missing access settings from the source. The new K8ssandraCluster has joined the old ring, so
     * the same logins are valid. Its pods' addresses are looked up in Kubernetes.
     */
    private Access completeWithOldLogins(Access own) {
        return before.access()
                .map(old -> new Access(
                        own.contactPoints(),
                        own.credentials().or(old::credentials),
                        own.jmx().or(old::jmx),
                        own.security(),
                        own.route().equals(Route.PLAIN) ? old.route() : own.route(),
                        own.kubernetes(),
                        own.reaper()))
                .orElse(own);
    }

    private Optional<KafkaMetadata> metadataAfter(KafkaCluster kafka, Target target) {
        if (TWO_CLUSTER_STRATEGIES.contains(strategy)) {
            return Optional.of(KafkaMetadata.KRAFT);
        }
        return kafka.metadata()
                .map(old -> old.mode() == KafkaMetadata.Mode.KRAFT
                                || target.zookeeperServers().isEmpty()
                        ? old
                        : new KafkaMetadata(
                                old.mode(), target.zookeeperServers(), old.chroot(), List.of(), old.credentials()));
    }

    private static List<TargetDatacenter> targets(Cluster cluster) {
        return cluster.target().map(Target::datacenters).orElse(List.of());
    }

    private static Set<String> names(Stream<Datacenter> datacenters) {
        return datacenters.map(Datacenter::name).collect(Collectors.toSet());
    }
}
