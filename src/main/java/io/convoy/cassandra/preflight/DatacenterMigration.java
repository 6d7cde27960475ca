package io.convoy.cassandra.preflight;

import static java.util.stream.Collectors.toSet;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.model.AddressOrder;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.Topology;
import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.plan.model.PlannedNode;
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
 * The input for planning one new Cassandra datacenter. The datacenter is added next to {@code source}; if it replaces
 * the source, the source is removed afterwards.
 *
 * <p>All results, including the observed ring, are sorted, so they do not depend on which node answered first.
 *
 * @param observedTopology the state of the running cluster, read once; empty if it could not be read
 * @param observationFailure the reason why the cluster could not be read, if known
 * @param keyspaceFilter the keyspaces to which this migration is restricted; empty means all keyspaces
 */
public record DatacenterMigration(
        CassandraCluster cluster,
        TargetDatacenter planned,
        String source,
        Optional<Topology> observed,
        Optional<String> unseen,
        Optional<Set<String>> only) {

    public static final String STRATEGY = "cassandra-add-datacenter";

    public DatacenterMigration {
        observed = observed.map(DatacenterMigration::sorted);
    }

    /** Returns the same migration based on another state of the ring. */
    public DatacenterMigration in(Optional<Topology> ring) {
        return new DatacenterMigration(cluster, planned, source, ring, unseen, only);
    }

    public Datacenter target() {
        return planned.datacenter();
    }

    public String targetName() {
        return target().name();
    }

    public boolean replaces() {
        return planned.replaces().isPresent();
    }

    /** Returns the inventory's preferences for a keyspace ({@code target.keyspaces}), if it has any. */
    public Optional<KeyspaceOptions> wish(String keyspace) {
        return wishes().stream().filter(wish -> wish.name().equals(keyspace)).findFirst();
    }

    public List<KeyspaceOptions> wishes() {
        return cluster.target().map(MigrationTarget::keyspaces).orElse(List.of());
    }

    /**
     * Splits this migration into the batches in which its keyspaces are copied. The first batch holds the system
     * keyspaces and those that the inventory marks as {@code first}; the second holds the rest. If none is marked,
     * there is one batch.
     */
    public List<DatacenterMigration> batches() {
        Map<Boolean, Set<String>> names = keyspaces().stream()
                .collect(Collectors.partitioningBy(this::isFirst, Collectors.mapping(KeyspaceMove::name, toSet())));
        Set<String> first = names.getOrDefault(true, Set.of());
        Set<String> others = names.getOrDefault(false, Set.of());
        return wishes().stream().noneMatch(KeyspaceOptions::first) || others.isEmpty()
                ? List.of(this)
                : List.of(only(first), only(others));
    }

    private boolean isFirst(KeyspaceMove keyspace) {
        return keyspace.isSystem()
                || wish(keyspace.name()).filter(KeyspaceOptions::first).isPresent();
    }

    private DatacenterMigration only(Set<String> keyspaces) {
        return new DatacenterMigration(cluster, planned, source, observed, unseen, Optional.of(keyspaces));
    }

    /** Returns the number of bytes that each source node may stream per second, if the inventory sets a limit. */
    public Optional<ByteSize> throttle() {
        return cluster.target().flatMap(target -> target.throttle());
    }

    /** Returns whether k8ssandra-operator manages the new datacenter. */
    public boolean isOperated() {
        return cluster.movesToKubernetes();
    }

    /**
     * Returns whether clients use lightweight transactions that the inventory does not waive. Each datacenter decides
     * such transactions independently, so all clients must then switch at once.
     */
    public boolean hasTransactions() {
        return observed.stream()
                .flatMap(topology -> topology.habits().transactionKeyspaces().stream())
                .anyMatch(keyspace -> !isWaived("transactions:" + keyspace));
    }

    /** Returns whether the inventory has a waiver with this name, for example {@code transactions:locks}. */
    boolean isWaived(String name) {
        return cluster.target()
                .filter(target -> target.waivers().containsKey(name))
                .isPresent();
    }

    /**
     * Returns how long a datacenter must receive no client requests before it is retired, if the inventory sets that
     * period.
     */
    public Optional<Duration> clientsQuiet() {
        return cluster.target().flatMap(target -> target.clients().quiet());
    }

    /**
     * Returns the ring members of one datacenter, sorted by rack. The list is empty if the cluster could not be read.
     */
    public List<Member> members(String datacenter) {
        return members()
                .filter(member -> member.datacenter().equals(datacenter))
                .toList();
    }

    /** Returns the settings that most source nodes have. */
    public EffectiveSettings sourceSettings() {
        return observed.map(topology -> topology.configuration().commonSettings(members(source)))
                .orElse(EffectiveSettings.UNKNOWN);
    }

    /** Returns whether the source nodes enforce {@code ACCESS TO DATACENTERS} for roles. */
    public boolean hasDatacenterLimits() {
        return sourceSettings().has("network_authorizer", "CassandraNetworkAuthorizer");
    }

    public Stream<Member> members() {
        return observed.stream().flatMap(topology -> topology.members().stream());
    }

    /** Returns all datacenter migrations of the plan, including this one, based on the same ring as this one. */
    public List<DatacenterMigration> together() {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(each -> new DatacenterMigration(cluster, each, source(cluster, each), observed, unseen, only))
                .toList();
    }

    static String source(CassandraCluster cluster, TargetDatacenter planned) {
        return planned.replaces().orElseGet(() -> cluster.datacenters().get(0).name());
    }

    /** Returns the names of the datacenters that the plan adds. */
    public List<String> newDatacenters() {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(each -> each.datacenter().name())
                .toList();
    }

    /** Returns the sorted names of the cluster's datacenters, excluding those that the plan adds. */
    public List<String> presentDatacenters() {
        Stream<String> seen = observed.isPresent()
                ? members().map(Member::datacenter)
                : cluster.datacenters().stream().map(Datacenter::name);
        return seen.filter(datacenter -> !newDatacenters().contains(datacenter))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the sorted names of both the existing and the new datacenters. */
    public List<String> allDatacenters() {
        TreeSet<String> all = new TreeSet<>(presentDatacenters());
        all.addAll(newDatacenters());
        return List.copyOf(all);
    }

    /**
     * Returns the nodes of the source datacenter: the ring members with their inventory names, or the inventory's nodes
     * if the cluster could not be read.
     */
    public List<PlannedNode> sourceNodes() {
        if (observed.isEmpty()) {
            return inventoryNodes(source).toList();
        }
        Map<Optional<String>, PlannedNode> known = inventoryNodes(source)
                .collect(Collectors.toMap(PlannedNode::address, node -> node, (first, other) -> first));
        return members(source).stream()
                .map(member -> named(member, Optional.ofNullable(known.get(Optional.of(member.address())))))
                .toList();
    }

    public List<PlannedNode> targetNodes() {
        return nodes(target()).toList();
    }

    /** Returns every keyspace that has a replica in the source datacenter, in migration order. */
    public List<KeyspaceMove> keyspaces() {
        return observed.stream()
                .flatMap(topology -> topology.keyspaces().stream())
                .filter(keyspace -> only.isEmpty() || only.get().contains(keyspace.name()))
                .map(keyspace -> KeyspaceMove.of(keyspace, this))
                .filter(keyspace -> keyspace.settled().replicasIn(source) > 0)
                .sorted(KeyspaceMove.ORDER)
                .toList();
    }

    public List<String> keyspacesWithViews() {
        Set<String> moved = keyspaces().stream().map(KeyspaceMove::name).collect(Collectors.toSet());
        return observed.stream()
                .flatMap(topology -> topology.keyspaces().stream())
                .filter(keyspace ->
                        moved.contains(keyspace.name()) && !keyspace.views().isEmpty())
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
                .map(KeyspaceMove::name)
                .toList();
    }

    /**
     * Estimates the size of the source datacenter's data, rounded up to a power of two. The result is zero if neither
     * the ring nor the inventory gives a size.
     */
    public ByteSize data() {
        return new ByteSize(observed.isPresent() ? (long) (observedBytes() * share()) : inventoryBytes()).roundUpToPowerOfTwo();
    }

    /**
     * Returns the fraction of the source's data that lies in the keyspaces of this migration. It is based on keyspace
     * sizes, which may be known for only some nodes.
     */
    private double share() {
        Map<String, ByteSize> data = observed.map(Topology::data).orElse(Map.of());
        double all = data.values().stream().mapToLong(ByteSize::bytes).sum();
        double these = data.entrySet().stream()
                .filter(keyspace -> only.isEmpty() || only.get().contains(keyspace.getKey()))
                .mapToLong(keyspace -> keyspace.getValue().bytes())
                .sum();
        return all == 0 ? 1 : these / all;
    }

    private static Topology sorted(Topology seen) {
        return new Topology(
                seen.clusterName(),
                seen.partitioner(),
                seen.snitch(),
                seen.members().stream().sorted(AddressOrder.BY_RACK).toList(),
                seen.keyspaces().stream()
                        .sorted(Comparator.comparing(Keyspace::name))
                        .toList(),
                seen.schemaVersions(),
                seen.superusers(),
                seen.clients(),
                seen.habits(),
                seen.data(),
                seen.streamLimit(),
                seen.wholeFiles(),
                seen.configuration());
    }

    private long observedBytes() {
        return members(source).stream()
                .mapToLong(member -> member.load().bytes())
                .sum();
    }

    private long inventoryBytes() {
        long all = cluster.dataSize().map(ByteSize::bytes).orElse(0L);
        return all / cluster.nodeCount() * sourceNodes().size();
    }

    private static PlannedNode named(Member member, Optional<PlannedNode> known) {
        return new PlannedNode(
                known.map(PlannedNode::name).orElse(member.address()),
                member.rack(),
                Optional.of(member.address()),
                known.flatMap(PlannedNode::nodeSize),
                Optional.empty());
    }

    private Stream<PlannedNode> inventoryNodes(String datacenter) {
        return cluster.findDatacenter(datacenter).stream().flatMap(this::nodes);
    }

    private Stream<PlannedNode> nodes(Datacenter datacenter) {
        return datacenter.nodes(cluster.name()).stream()
                .map(PlannedNode::of)
                .sorted(Comparator.comparing(PlannedNode::rack, AddressOrder.BY_NUMBER)
                        .thenComparing(PlannedNode::name, AddressOrder.BY_NUMBER));
    }
}
