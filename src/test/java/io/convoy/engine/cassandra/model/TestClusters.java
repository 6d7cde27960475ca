package io.convoy.engine.cassandra.model;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.ring.ClusterConfiguration;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.Cutover;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Provides a sample cluster and its observed topology: three nodes in three racks of dc_old, which are to migrate to
 * dc_new.
 */
public final class TestClusters {

    public static final PlanningPolicy POLICY =
            new PlanningPolicy("convoy_admin", new SecretReference("env:CONVOY_CASSANDRA_PASSWORD"), WorkRates.DEFAULT);

    /** The usage when no client uses a consistency level that counts replicas in several datacenters. */
    public static final ClientConsistencyUsage NO_CLIENT_USAGE =
            new ClientConsistencyUsage(Duration.ofMinutes(1), Map.of(), Map.of());

    private static final Access ACCESS =
            new Access(List.of(new Endpoint("127.0.1.1", 9042)), Optional.empty(), Optional.empty());

    private TestClusters() {}

    public static CassandraCluster orders() {
        return orders(target(3, Optional.of("dc_old")));
    }

    public static CassandraCluster orders(TargetDatacenter target) {
        return orders(List.of(target), Map.of(), Optional.of(ACCESS));
    }

    public static CassandraCluster orders(
            List<TargetDatacenter> targets, Map<String, String> labels, Optional<Access> access) {
        return orders(List.of(datacenter("dc_old", 1, 3)), targets, labels, access);
    }

    /** Returns the sample cluster with two more nodes in dc_old2. */
    public static CassandraCluster inTwoDatacenters(List<TargetDatacenter> targets) {
        return orders(
                List.of(datacenter("dc_old", 1, 3), datacenter("dc_old2", 3, 2)),
                targets,
                Map.of(),
                Optional.of(ACCESS));
    }

    private static CassandraCluster orders(
            List<Datacenter> datacenters,
            List<TargetDatacenter> targets,
            Map<String, String> labels,
            Optional<Access> access) {
        Ownership ownership = new Ownership(Environment.PRODUCTION, "gold", Owner.UNKNOWN, labels);
        return new CassandraCluster(
                new ClusterProfile(new ClusterName("orders"), "5.0.9", ownership, Optional.of(ByteSize.parse("3GiB"))),
                datacenters,
                access,
                Optional.of(new MigrationTarget(DatacenterMigration.STRATEGY, targets, Optional.of(Cutover.GATE))));
    }

    public static TargetDatacenter target(int nodes, Optional<String> replaces) {
        return target("dc_new", 2, nodes, replaces);
    }

    public static TargetDatacenter target(String name, int subnet, int nodes, Optional<String> replaces) {
        return new TargetDatacenter(datacenter(name, subnet, nodes), replaces);
    }

    public static TargetDatacenter targetInOneRack(int nodes) {
        return targetInRacks(nodes);
    }

    public static TargetDatacenter targetInRacks(int... nodesPerRack) {
        CountedNodes layout = new CountedNodes(IntStream.range(0, nodesPerRack.length)
                .mapToObj(rack -> new CountedNodes.Group("r" + (rack + 1), nodesPerRack[rack], Optional.empty()))
                .toList());
        return new TargetDatacenter(new Datacenter("dc_new", "lab", "local", layout), Optional.of("dc_old"));
    }

    private static Datacenter datacenter(String name, int subnet, int count) {
        List<Node> nodes = IntStream.rangeClosed(1, count)
                .mapToObj(i -> new Node(
                        "orders-" + name + "-" + i,
                        Optional.of("127.0." + subnet + "." + i),
                        "r" + ((i - 1) % 3 + 1),
                        Optional.empty()))
                .toList();
        return new Datacenter(name, "lab", "local", new NamedNodes(nodes));
    }

    public static RingMember member(String datacenter, String address, String rack) {
        return new RingMember(
                address,
                "host-" + address,
                datacenter,
                rack,
                "5.0.9",
                true,
                "NORMAL",
                16,
                ByteSize.parse("100MiB"),
                Optional.of(ByteSize.parse("10GiB")),
                List.of(),
                List.of());
    }

    public static List<RingMember> members(String datacenter, int subnet, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> member(datacenter, "127.0." + subnet + "." + i, "r" + ((i - 1) % 3 + 1)))
                .toList();
    }

    public static Keyspace keyspace(String name, Replication replication) {
        return new Keyspace(name, replication, List.of(new Keyspace.Table("rows", 864_000, false, false)));
    }

    public static Replication simpleReplication(int replicas) {
        return new Replication(Replication.SIMPLE, Map.of("replication_factor", replicas));
    }

    public static Replication perDatacenter(Object... factors) {
        Map<String, Integer> factorsByDatacenter = new java.util.TreeMap<>();
        for (int i = 0; i < factors.length; i += 2) {
            factorsByDatacenter.put((String) factors[i], (Integer) factors[i + 1]);
        }
        return Replication.perDatacenter(factorsByDatacenter);
    }

    public static List<Keyspace> keyspaces() {
        return List.of(
                keyspace("system_auth", simpleReplication(3)),
                keyspace("system_distributed", simpleReplication(3)),
                keyspace("system_traces", simpleReplication(2)),
                keyspace("reaper_db", perDatacenter("dc_old", 3)),
                keyspace("billing", perDatacenter("dc_old", 2)),
                keyspace("shop", perDatacenter("dc_old", 3)));
    }

    public static Topology ring() {
        return ring(members("dc_old", 1, 3), keyspaces());
    }

    public static Topology ring(List<RingMember> members, List<Keyspace> keyspaces) {
        return new Topology(
                "orders",
                "Murmur3Partitioner",
                "GossipingPropertyFileSnitch",
                members,
                keyspaces,
                Map.of("v1", members.stream().map(RingMember::address).toList()),
                List.of("cassandra", "convoy"),
                List.of(),
                NO_CLIENT_USAGE,
                Map.of(),
                Optional.empty(),
                false,
                ClusterConfiguration.UNKNOWN);
    }

    static List<RingMember> replaceMember(List<RingMember> members, RingMember replacement) {
        List<RingMember> updatedMembers = new ArrayList<>(members);
        updatedMembers.removeIf(member -> member.address().equals(replacement.address()));
        updatedMembers.add(replacement);
        return updatedMembers;
    }
}
