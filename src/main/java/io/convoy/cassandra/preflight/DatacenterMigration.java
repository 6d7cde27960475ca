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
import io.convoy.inventory.model.Target;
import io.convoy.inventory.model.Target.KeyspaceWish;
import io.convoy.inventory.model.Target.TargetDatacenter;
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
 * What a plan is made for: one datacenter comes in beside {@code source} and, where it replaces it, {@code source} goes.
 * Everything that it hands out, the observed ring included, is in an order that does not depend on who was seen first.
 *
 * @param observed the running cluster, read once; empty where nobody could look at it
 * @param unseen why nobody could, as far as that is known
 * @param only these keyspaces are meant; all where it is empty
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

    /** The same move in a ring that has changed meanwhile. */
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

    /** What the owners want of a keyspace. */
    public Optional<KeyspaceWish> wish(String keyspace) {
        return wishes().stream().filter(wish -> wish.name().equals(keyspace)).findFirst();
    }

    public List<KeyspaceWish> wishes() {
        return cluster.target().map(Target::keyspaces).orElse(List.of());
    }

    /**
     * The same move in the parts in which keyspaces are copied, one after the other: Cassandra's own with those that the owners want
     * first, then the others.
     */
    public List<DatacenterMigration> batches() {
        Map<Boolean, Set<String>> names = keyspaces().stream()
                .collect(Collectors.partitioningBy(this::isFirst, Collectors.mapping(KeyspaceMove::name, toSet())));
        Set<String> first = names.getOrDefault(true, Set.of());
        Set<String> others = names.getOrDefault(false, Set.of());
        return wishes().stream().noneMatch(KeyspaceWish::first) || others.isEmpty()
                ? List.of(this)
                : List.of(only(first), only(others));
    }

    private boolean isFirst(KeyspaceMove keyspace) {
        return keyspace.isSystem()
                || wish(keyspace.name()).filter(KeyspaceWish::first).isPresent();
    }

    private DatacenterMigration only(Set<String> keyspaces) {
        return new DatacenterMigration(cluster, planned, source, observed, unseen, Optional.of(keyspaces));
    }

    /** How much each of the source's nodes may send in a second, where the owners have said so. */
    public Optional<ByteSize> throttle() {
        return cluster.target().flatMap(target -> target.throttle());
    }

    /** Whether k8ssandra-operator runs the new datacenter. */
    public boolean isOperated() {
        return cluster.movesToKubernetes();
    }

    /** Whether clients may use lightweight transactions: each datacenter decides these by itself, so all clients move at once. */
    public boolean hasTransactions() {
        return observed.stream()
                .flatMap(topology -> topology.habits().transactionKeyspaces().stream())
                .anyMatch(keyspace -> !isWaived("transactions:" + keyspace));
    }

    /** Whether the inventory waives this name, for example {@code transactions:locks}. */
    boolean isWaived(String name) {
        return cluster.target()
                .filter(target -> target.waivers().containsKey(name))
                .isPresent();
    }

    /** How long a datacenter must be without requests before it is given up, if the inventory says so. */
    public Optional<Duration> clientsQuiet() {
        return cluster.target().flatMap(target -> target.clients().quiet());
    }

    /** The ring's members in one datacenter, rack by rack; none where nobody could look. */
    public List<Member> members(String datacenter) {
        return members()
                .filter(member -> member.datacenter().equals(datacenter))
                .toList();
    }

    /** The settings that most nodes of the source have. */
    public EffectiveSettings sourceSettings() {
        return observed.map(topology -> topology.configuration().commonSettings(members(source)))
                .orElse(EffectiveSettings.UNKNOWN);
    }

    /** Whether the source enforces {@code ACCESS TO DATACENTERS}. */
    public boolean hasDatacenterLimits() {
        return sourceSettings().has("network_authorizer", "CassandraNetworkAuthorizer");
    }

    public Stream<Member> members() {
        return observed.stream().flatMap(topology -> topology.members().stream());
    }

    /** All moves of the same plan, this one among them, on the ring that this one sees. */
    public List<DatacenterMigration> together() {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(each -> new DatacenterMigration(cluster, each, source(cluster, each), observed, unseen, only))
                .toList();
    }

    static String source(CassandraCluster cluster, TargetDatacenter planned) {
        return planned.replaces().orElseGet(() -> cluster.datacenters().get(0).name());
    }

    /** Those that the plan brings in. */
    public List<String> newDatacenters() {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(each -> each.datacenter().name())
                .toList();
    }

    /** The datacenters that are there without the new ones. */
    public List<String> presentDatacenters() {
        Stream<String> seen = observed.isPresent()
                ? members().map(Member::datacenter)
                : cluster.datacenters().stream().map(Datacenter::name);
        return seen.filter(datacenter -> !newDatacenters().contains(datacenter))
                .distinct()
                .sorted()
                .toList();
    }

    /** All datacenters while the old ones and the new ones are there. */
    public List<String> allDatacenters() {
        TreeSet<String> all = new TreeSet<>(presentDatacenters());
        all.addAll(newDatacenters());
        return List.copyOf(all);
    }

    /** The source's nodes: the ring's members under the inventory's names for them, or the inventory's where nobody looked. */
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

    /** Every keyspace with a replica in the source, in the order in which they are moved. */
    public List<KeyspaceMove> keyspaces() {
        return observed.stream()
                .flatMap(topology -> topology.keyspaces().stream())
                .filter(keyspace -> only.isEmpty() || only.get().contains(keyspace.name()))
                .map(keyspace -> KeyspaceMove.of(keyspace, this))
                .filter(keyspace -> keyspace.settled().in(source) > 0)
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

    /** Those that both datacenters must agree about; into system_distributed and system_traces every repair writes. */
    public List<String> comparedKeyspaces() {
        return keyspaces().stream()
                .filter(keyspace -> keyspace.isSystemAuth() || !keyspace.isSystem())
                .map(KeyspaceMove::name)
                .toList();
    }

    /** The source's data, rounded up to a power of two; nothing where neither the ring nor the inventory knows. */
    public ByteSize data() {
        return new ByteSize(observed.isPresent() ? (long) (observedBytes() * share()) : inventoryBytes()).roundedUp();
    }

    /** Of the source's data, which is known keyspace by keyspace for some nodes at least. */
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
        return cluster.datacenter(datacenter).stream().flatMap(this::nodes);
    }

    private Stream<PlannedNode> nodes(Datacenter datacenter) {
        return datacenter.nodes(cluster.name()).stream()
                .map(PlannedNode::of)
                .sorted(Comparator.comparing(PlannedNode::rack, AddressOrder.BY_NUMBER)
                        .thenComparing(PlannedNode::name, AddressOrder.BY_NUMBER));
    }
}
