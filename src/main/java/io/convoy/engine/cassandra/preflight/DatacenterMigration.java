package io.convoy.engine.cassandra.preflight;

import static java.util.stream.Collectors.toSet;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.cassandra.model.AddressOrder;
import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.plan.model.PlannedNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input for planning one new Cassandra datacenter. It is added to the cluster and gets its data from the existing
 * datacenter {@code source}. If it replaces the source, the source is removed afterwards.
 *
 * <p>All results, including the observed ring, are sorted, so they do not depend on which node answered first.
 *
 * @param observedTopology the state of the running cluster, read once; empty if it could not be read
 * @param observationFailure the reason why the cluster could not be read, if known
 * @param keyspaceFilter the keyspaces to which this migration is restricted; empty means all keyspaces
 * @param isFollowUp whether an abandoned run has left new nodes, which may have replicas and clients
 */
public record DatacenterMigration(
        CassandraCluster cluster,
        TargetDatacenter targetDatacenter,
        String source,
        Optional<Topology> observedTopology,
        Optional<String> observationFailure,
        Optional<Set<String>> keyspaceFilter,
        boolean isFollowUp) {

    public static final String STRATEGY = "cassandra-add-datacenter";

    public DatacenterMigration {
        observedTopology = observedTopology.map(DatacenterMigration::sortTopology);
    }

    /** Returns the same migration based on another state of the ring. */
    public DatacenterMigration withTopology(Optional<Topology> topology) {
        return new DatacenterMigration(
                cluster, targetDatacenter, source, topology, observationFailure, keyspaceFilter, isFollowUp);
    }

    DatacenterMigration asFollowUp() {
        return new DatacenterMigration(
                cluster, targetDatacenter, source, observedTopology, observationFailure, keyspaceFilter, true);
    }

    /** Returns whether an abandoned run has withdrawn all data from the source, so that only its nodes are left to remove. */
    public boolean isSourceWithdrawn() {
        return isFollowUp && replacesSource() && hasDataIn(targetName()) && !hasDataIn(source);
    }

    public boolean hasAllTargetNodes() {
        return membersIn(targetName()).size() >= target().nodeCount();
    }

    /** Ignores system_auth, which a datacenter keeps as long as it has nodes. */
    boolean hasDataIn(String datacenter) {
        return observedTopology.stream()
                .flatMap(topology -> topology.keyspaces().stream())
                .anyMatch(keyspace -> !keyspace.name().equals(Keyspace.SYSTEM_AUTH)
                        && keyspace.replication().replicasIn(datacenter) > 0);
    }

    public Datacenter target() {
        return targetDatacenter.datacenter();
    }

    public String targetName() {
        return target().name();
    }

    public boolean replacesSource() {
        return targetDatacenter.replaces().isPresent();
    }

    /** Returns the inventory's options for a keyspace ({@code target.keyspaces}), if it has any. */
    public Optional<KeyspaceOptions> findKeyspaceOptions(String keyspace) {
        return keyspaceOptions().stream()
                .filter(options -> options.name().equals(keyspace))
                .findFirst();
    }

    public List<KeyspaceOptions> keyspaceOptions() {
        return cluster.target().map(MigrationTarget::keyspaces).orElse(List.of());
    }

    /**
     * Splits this migration into the batches in which its keyspaces are copied. The first batch holds the system
     * keyspaces and those that the inventory marks as {@code first}; the second holds the rest. If none is marked,
     * there is one batch.
     */
    public List<DatacenterMigration> splitIntoBatches() {
        Map<Boolean, Set<String>> namesByFirstBatch = keyspaces().stream()
                .collect(Collectors.partitioningBy(
                        this::isInFirstBatch, Collectors.mapping(KeyspaceMigration::name, toSet())));
        Set<String> firstBatch = namesByFirstBatch.getOrDefault(true, Set.of());
        Set<String> secondBatch = namesByFirstBatch.getOrDefault(false, Set.of());
        return keyspaceOptions().stream().noneMatch(KeyspaceOptions::first) || secondBatch.isEmpty()
                ? List.of(this)
                : List.of(restrictToKeyspaces(firstBatch), restrictToKeyspaces(secondBatch));
    }

    private boolean isInFirstBatch(KeyspaceMigration keyspace) {
        return keyspace.isSystem()
                || findKeyspaceOptions(keyspace.name())
                        .filter(KeyspaceOptions::first)
                        .isPresent();
    }

    private DatacenterMigration restrictToKeyspaces(Set<String> keyspaces) {
        return new DatacenterMigration(
                cluster,
                targetDatacenter,
                source,
                observedTopology,
                observationFailure,
                Optional.of(keyspaces),
                isFollowUp);
    }

    /** Returns the number of bytes that each source node may stream per second, if the inventory sets a limit. */
    public Optional<ByteSize> throttle() {
        return cluster.target().flatMap(target -> target.throttle());
    }

    /** Returns whether k8ssandra-operator manages the new datacenter. */
    public boolean isOperatorManaged() {
        return cluster.movesToKubernetes();
    }

    /**
     * Returns whether clients use lightweight transactions in any keyspace, ignoring keyspaces that the inventory
     * exempts from this check. If they do, all clients must switch to the new datacenter at once, because at
     * LOCAL_SERIAL each datacenter runs Paxos on its own.
     */
    public boolean hasTransactions() {
        return observedTopology.stream()
                .flatMap(topology -> topology.clientUsage().transactionKeyspaces().stream())
                .anyMatch(keyspace -> !isWaived("transactions:" + keyspace));
    }

    /**
     * Returns whether the inventory exempts the cluster from the check with this name. For example, {@code
     * transactions:locks} ignores lightweight transactions in the keyspace {@code locks}.
     */
    boolean isWaived(String name) {
        return cluster.target()
                .filter(target -> target.waivers().containsKey(name))
                .isPresent();
    }

    /**
     * Returns how long a datacenter must receive no client requests before it is retired, if the inventory sets that
     * period.
     */
    public Optional<Duration> clientQuietPeriod() {
        return cluster.target().flatMap(target -> target.clients().quiet());
    }

    /**
     * Returns the ring members of one datacenter, sorted by rack. The list is empty if the cluster could not be read.
     */
    public List<RingMember> membersIn(String datacenter) {
        return members()
                .filter(member -> member.datacenter().equals(datacenter))
                .toList();
    }

    /** Returns the settings that most source nodes have. */
    public EffectiveSettings sourceSettings() {
        return observedTopology
                .map(topology -> topology.configuration().commonSettings(membersIn(source)))
                .orElse(EffectiveSettings.UNKNOWN);
    }

    /** Returns whether all source nodes have the feature. Without observed nodes, the inventory's version decides. */
    public boolean sourceHas(NodeFeature feature) {
        List<String> versions =
                membersIn(source).stream().map(RingMember::version).toList();
        return (versions.isEmpty() ? List.of(cluster.version()) : versions)
                .stream().allMatch(version -> CassandraVersion.parse(version).has(feature));
    }

    /** Returns whether the schema freeze revokes DROP permissions, because the source nodes have no guardrails. */
    public boolean revokesDropPermissions() {
        return !sourceHas(NodeFeature.GUARDRAILS)
                && (!sourceSettings().isKnown() || sourceSettings().hasValue("authorizer", "CassandraAuthorizer"));
    }

    /** Returns whether the source nodes enforce {@code ACCESS TO DATACENTERS} for roles. */
    public boolean restrictsRolesByDatacenter() {
        return sourceSettings().hasValue("network_authorizer", "CassandraNetworkAuthorizer");
    }

    public Stream<RingMember> members() {
        return observedTopology.stream().flatMap(topology -> topology.members().stream());
    }

    /**
     * Returns one migration for each new datacenter in the cluster's target, unless its source is withdrawn. All share this
     * migration's view of the ring.
     */
    public List<DatacenterMigration> allMigrationsOfPlan() {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(datacenter -> new DatacenterMigration(
                        cluster,
                        datacenter,
                        chooseSourceDatacenter(cluster, datacenter),
                        observedTopology,
                        observationFailure,
                        keyspaceFilter,
                        isFollowUp))
                .filter(migration -> !migration.isSourceWithdrawn())
                .toList();
    }

    static String chooseSourceDatacenter(CassandraCluster cluster, TargetDatacenter targetDatacenter) {
        return targetDatacenter
                .replaces()
                .orElseGet(() -> cluster.datacenters().get(0).name());
    }

    /** Returns the names of the datacenters that the plan adds. */
    public List<String> newDatacenters() {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(datacenter -> datacenter.datacenter().name())
                .toList();
    }

    /** Returns the sorted names of the cluster's datacenters, excluding those that the plan adds. */
    public List<String> existingDatacenters() {
        Stream<String> datacenterNames = observedTopology.isPresent()
                ? members().map(RingMember::datacenter)
                : cluster.datacenters().stream().map(Datacenter::name);
        return datacenterNames
                .filter(datacenter -> !newDatacenters().contains(datacenter))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the sorted names of both the existing and the new datacenters. */
    public List<String> allDatacenters() {
        TreeSet<String> datacenters = new TreeSet<>(existingDatacenters());
        datacenters.addAll(newDatacenters());
        return List.copyOf(datacenters);
    }

    /**
     * Returns the nodes of the source datacenter: the ring members with their inventory names, or the inventory's nodes
     * if the cluster could not be read.
     */
    public List<PlannedNode> sourceNodes() {
        if (observedTopology.isEmpty()) {
            return inventoryNodes(source).toList();
        }
        Map<Optional<String>, PlannedNode> inventoryNodesByAddress = inventoryNodes(source)
                .collect(Collectors.toMap(PlannedNode::address, node -> node, (first, other) -> first));
        return membersIn(source).stream()
                .map(member -> toPlannedNode(
                        member,
                        Optional.ofNullable(inventoryNodesByAddress.get(Optional.of(member.inventoryAddress())))))
                .toList();
    }

    public List<PlannedNode> targetNodes() {
        return listPlannedNodes(target()).toList();
    }

    /** Returns every keyspace that has a replica in the source datacenter, in migration order. */
    public List<KeyspaceMigration> keyspaces() {
        return observedTopology.stream()
                .flatMap(topology -> topology.keyspaces().stream())
                .filter(keyspace ->
                        keyspaceFilter.isEmpty() || keyspaceFilter.get().contains(keyspace.name()))
                .map(keyspace -> KeyspaceMigration.of(keyspace, this))
                .filter(keyspace -> keyspace.preparedReplication().replicasIn(source) > 0)
                .sorted(KeyspaceMigration.MIGRATION_ORDER)
                .toList();
    }

    public List<String> keyspacesWithViews() {
        Set<String> migratedKeyspaces =
                keyspaces().stream().map(KeyspaceMigration::name).collect(Collectors.toSet());
        return observedTopology.stream()
                .flatMap(topology -> topology.keyspaces().stream())
                .filter(keyspace -> migratedKeyspaces.contains(keyspace.name())
                        && !keyspace.viewNames().isEmpty())
                .map(Keyspace::name)
                .toList();
    }

    /**
     * Returns the keyspaces whose data must match in both datacenters. The system keyspaces other than system_auth are
     * excluded, because every repair writes to system_distributed and system_traces.
     */
    public List<String> comparedKeyspaces() {
        return keyspaces().stream()
                .filter(keyspace -> keyspace.isSystemAuth() || !keyspace.isSystem())
                .map(KeyspaceMigration::name)
                .toList();
    }

    public DataVolume volume() {
        return new DataVolume(this);
    }

    private static Topology sortTopology(Topology topology) {
        return new Topology(
                topology.clusterName(),
                topology.partitioner(),
                topology.snitch(),
                topology.members().stream().sorted(AddressOrder.BY_RACK).toList(),
                topology.keyspaces().stream()
                        .sorted(Comparator.comparing(Keyspace::name))
                        .toList(),
                topology.schemaVersions(),
                topology.superusers(),
                topology.clients(),
                topology.clientUsage(),
                topology.sizeByKeyspace(),
                topology.streamLimit(),
                topology.streamsEntireSstables(),
                topology.configuration());
    }

    private static PlannedNode toPlannedNode(RingMember member, Optional<PlannedNode> inventoryNode) {
        return new PlannedNode(
                inventoryNode.map(PlannedNode::name).orElse(member.address()),
                member.rack(),
                Optional.of(member.address()),
                inventoryNode.flatMap(PlannedNode::nodeSize),
                Optional.empty());
    }

    private Stream<PlannedNode> inventoryNodes(String datacenter) {
        return cluster.findDatacenter(datacenter).stream().flatMap(this::listPlannedNodes);
    }

    private Stream<PlannedNode> listPlannedNodes(Datacenter datacenter) {
        return datacenter.nodes(cluster.name()).stream()
                .map(PlannedNode::of)
                .sorted(Comparator.comparing(PlannedNode::rack, AddressOrder.BY_NUMBER)
                        .thenComparing(PlannedNode::name, AddressOrder.BY_NUMBER));
    }
}
