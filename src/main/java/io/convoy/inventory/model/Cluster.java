package io.convoy.inventory.model;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The inventory entry of one cluster: its nodes, its owner, its connection settings and its migration target. */
public sealed interface Cluster permits CassandraCluster, KafkaCluster {

    /**
     * Returns the properties that Cassandra and Kafka clusters have in common: name, version, data size, environment,
     * tier, owner and labels.
     */
    ClusterProfile profile();

    ClusterKind kind();

    /** Returns the cluster's current datacenters. There is at least one. */
    List<Datacenter> datacenters();

    Optional<Access> access();

    /** Returns the migration target; empty if none has been defined yet. */
    Optional<MigrationTarget> target();

    /** Applies the function that corresponds to this cluster's kind and returns its result. */
    <T> T match(Function<CassandraCluster, T> cassandra, Function<KafkaCluster, T> kafka);

    default ClusterName name() {
        return profile().name();
    }

    default String version() {
        return profile().version();
    }

    /** Returns the total size of the cluster's data, including all replicas. */
    default Optional<ByteSize> dataSize() {
        return profile().dataSize();
    }

    default Environment environment() {
        return profile().standing().environment();
    }

    /** Returns a free-form category by which the migration schedule can select clusters. */
    default String tier() {
        return profile().standing().tier();
    }

    default Owner owner() {
        return profile().standing().owner();
    }

    default Map<String, String> labels() {
        return profile().standing().labels();
    }

    /** Returns whether the target nodes are managed by a Kubernetes operator. */
    default boolean movesToKubernetes() {
        return target().flatMap(MigrationTarget::access)
                .flatMap(Access::kubernetes)
                .isPresent();
    }

    /** Returns whether a Kubernetes operator manages only the target nodes, so that a provisioner retires the old ones. */
    default boolean movesFromMachinesToKubernetes() {
        return movesToKubernetes()
                && access().flatMap(Access::kubernetes).isEmpty()
                && target().orElseThrow().strategy().equals(MigrationTarget.K8SSANDRA);
    }

    /** Returns whether the old nodes are pods too, whose addresses change. */
    default boolean movesWithinKubernetes() {
        return movesToKubernetes() && !movesFromMachinesToKubernetes();
    }

    /** Returns the JMX settings of the old or the new nodes. They differ only between machines and pods. */
    default Optional<Access.Jmx> findJmx(boolean isNewNode) {
        return target().filter(target -> isNewNode && movesFromMachinesToKubernetes())
                .flatMap(MigrationTarget::access)
                .flatMap(Access::jmx)
                .or(() -> access().flatMap(Access::jmx));
    }

    default int nodeCount() {
        return datacenters().stream().mapToInt(Datacenter::nodeCount).sum();
    }

    default Optional<Datacenter> findDatacenter(String datacenterName) {
        return datacenters().stream()
                .filter(datacenter -> datacenter.name().equals(datacenterName))
                .findFirst();
    }

    /** Returns the datacenters that the migration creates. */
    default List<Datacenter> newDatacenters() {
        return target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(MigrationTarget.TargetDatacenter::datacenter)
                .toList();
    }

    /**
     * Returns the datacenters that the migration retires. For Kafka, a new datacenter without a {@code replaces}
     * setting replaces the cluster's first datacenter.
     */
    default List<Datacenter> replacedDatacenters() {
        Optional<String> implicitlyReplaced =
                kind() == ClusterKind.KAFKA ? Optional.of(datacenters().get(0).name()) : Optional.empty();
        List<String> names = target().stream()
                .flatMap(target -> target.datacenters().stream())
                .flatMap(planned -> planned.replaces().or(() -> implicitlyReplaced).stream())
                .toList();
        return datacenters().stream()
                .filter(datacenter -> names.contains(datacenter.name()))
                .toList();
    }

    /** Returns the present datacenters that the migration does not replace. */
    default List<Datacenter> stayingDatacenters() {
        List<Datacenter> replaced = replacedDatacenters();
        return datacenters().stream()
                .filter(datacenter -> !replaced.contains(datacenter))
                .toList();
    }

    /**
     * Returns the existing datacenter from which a new datacenter gets its data: the one that it replaces, or else the
     * cluster's first datacenter.
     */
    default Datacenter findSourceOf(MigrationTarget.TargetDatacenter planned) {
        return planned.replaces()
                .flatMap(this::findDatacenter)
                .orElse(datacenters().get(0));
    }

    /** Returns a copy with other sections. A Kafka cluster keeps its metadata. */
    default Cluster withSections(
            ClusterProfile profile, List<Datacenter> datacenters, Optional<MigrationTarget> target) {
        return match(
                cassandra -> new CassandraCluster(profile, datacenters, access(), target),
                kafka -> new KafkaCluster(profile, datacenters, access(), target, kafka.metadata()));
    }

    default Cluster withLabels(Map<String, String> labels) {
        Ownership ownership = new Ownership(environment(), tier(), owner(), labels);
        return withSections(new ClusterProfile(name(), version(), ownership, dataSize()), datacenters(), target());
    }

    default Optional<KafkaMetadata> findMetadata() {
        return match(cassandra -> Optional.empty(), KafkaCluster::metadata);
    }

    /** Returns a copy with other datacenters and another target, which are the parts that a run relies on. */
    default Cluster withMove(List<Datacenter> datacenters, Optional<MigrationTarget> target) {
        return match(
                cassandra -> new CassandraCluster(profile(), datacenters, access(), target),
                kafka -> new KafkaCluster(profile(), datacenters, access(), target, kafka.metadata()));
    }

    /** Finds the first new datacenter that gets the data of this current one. */
    default Optional<MigrationTarget.TargetDatacenter> findSuccessorOf(String source) {
        return target().stream()
                .flatMap(target -> target.datacenters().stream())
                .filter(planned -> findSourceOf(planned).name().equals(source))
                .findFirst();
    }
}
