package io.convoy.engine.cassandra.simulation;

import io.convoy.engine.cassandra.reaper.SimulatedReaper;
import io.convoy.migration.plan.model.Replication;
import io.convoy.simulation.Beans;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What a simulated platform, such as Kubernetes, can see of a ring and do to it. */
public final class HostedRing {
    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private final Beans beans;

    HostedRing(SimulatedCluster cluster, Beans beans) {
        this.cluster = cluster;
        this.ring = cluster.ring;
        this.beans = beans;
    }

    public Beans beans() {
        return beans;
    }

    public List<HostedNode> listMembers(String datacenter) {
        return ring.listMembers(datacenter).stream()
                .map(server -> new HostedNode(cluster, server))
                .toList();
    }

    public String allocateAddress() {
        return cluster.membership.allocateAddress();
    }

    /** Gives validations the default limit of Cassandra 3.11, which is half of the rate that the plan assumes. */
    void limitValidations() {
        cluster.repairs.validationRate = 16 << 20;
    }

    void addReaper() {
        SimulatedReaper.serve(
                cluster.reaper, beans, () -> cluster.ring.listOwners().keySet());
    }

    void limitRoles() {
        cluster.roles.limitToOwnDatacenters(ring);
    }

    /** The view has no sample rows. */
    void createView() {
        ring.createTable("data1", "by_value", 0, SimulatedCluster.DEFAULT_GC_GRACE);
    }

    void usePaxosV2() {
        cluster.ring.members.forEach(server -> server.settings.put(PaxosCleanups.VARIANT, "v2"));
    }

    /** Starts an empty node with random tokens and the settings of its seed, if it reaches one. */
    public Optional<HostedNode> join(String address, String datacenter, String rack, List<String> seeds) {
        return ring.members.stream()
                .filter(seed -> seed.isUp && seeds.contains(seed.address) && ring.partitionedSince.equals(Instant.MAX))
                .findFirst()
                .map(seed -> {
                    Server server = ring.join(
                            address,
                            datacenter,
                            rack,
                            ring.random
                                    .longs(seed.tokens.size())
                                    .mapToObj(Long::toString)
                                    .toList());
                    server.settings.putAll(seed.settings);
                    return new HostedNode(cluster, server);
                });
    }

    public Map<String, Replication> listKeyspaces() {
        return Collections.unmodifiableMap(ring.keyspaces);
    }

    /** Sets the replicas of the roles in each datacenter, before any role is loaded. */
    public void replicateRoles(int replicas) {
        ring.replicate(
                "system_auth",
                Replication.perDatacenter(ring.replicationOf("system_auth").factors().keySet().stream()
                        .collect(Collectors.toMap(name -> name, any -> replicas))));
    }

    /** Adds rows that no client changes, such as the roles. A missing keyspace is created like {@code system_auth}. */
    public void loadRows(String keyspace, int count) {
        if (!ring.keyspaces.containsKey(keyspace)) {
            ring.replicate(keyspace, ring.replicationOf("system_auth"));
            ring.createTable(keyspace, "entries", 0, SimulatedCluster.DEFAULT_GC_GRACE);
        }
        IntStream.range(0, count)
                .forEach(row -> cluster.rows.load(ring.listTables(keyspace).get(0), ClusterShape.REPLICAS));
    }

    /** Returns false if Cassandra refuses the change: it names an unknown datacenter, or takes the roles from a known one. */
    public boolean alterKeyspace(String keyspace, Map<String, Integer> factors) {
        Replication replication = Replication.perDatacenter(factors);
        if (replication.equals(ring.replicationOf(keyspace))) {
            return true;
        }
        Set<String> known =
                ring.members.stream().map(member -> member.datacenter).collect(Collectors.toSet());
        boolean isValid =
                keyspace.equals("system_auth") ? known.equals(factors.keySet()) : known.containsAll(factors.keySet());
        if (isValid) {
            ring.replicate(keyspace, replication);
        }
        return isValid;
    }
}
