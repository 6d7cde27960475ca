package io.convoy.cassandra.preflight;

import static io.convoy.cassandra.model.Keyspace.SYSTEM_AUTH;

import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.model.Member;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.plan.model.Replication;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The replication settings that one keyspace passes through on its way from the source datacenter to the new one.
 *
 * @param currentReplication the replication that the cluster has now
 * @param preparedReplication the replication with explicit factors per datacenter, set before any new node joins
 * @param expandedReplication the replication that includes the new datacenter; system_auth and the keyspaces that
 *     k8ssandra-operator manages expand to all new datacenters at once
 * @param placementUnchanged whether the prepared replication keeps every row on the same nodes as the current one
 */
public record KeyspaceMove(
        String name, Replication found, Replication settled, Replication spread, boolean placementKept, String source) {

    private static final String SIMPLE_FACTOR = "replication_factor";
    private static final List<String> FIRST = List.of(SYSTEM_AUTH, "system_distributed", "system_traces");
    private static final List<String> TOOLS = List.of("reaper", "reaper_db");

    /**
     * The order in which keyspaces are migrated: system_auth first, so that every new node can authenticate clients,
     * then the other system keyspaces, the keyspaces of tools, and the user keyspaces.
     */
    static final Comparator<KeyspaceMove> ORDER =
            Comparator.comparing((KeyspaceMove keyspace) -> rank(keyspace.name)).thenComparing(KeyspaceMove::name);

    static KeyspaceMove of(Keyspace keyspace, DatacenterMigration move) {
        Optional<Replication> operators = OperatorReplication.before(keyspace.name(), move);
        Replication settled = operators.orElseGet(() -> settled(keyspace, move));
        boolean atOnce = operators.isPresent() || keyspace.name().equals(SYSTEM_AUTH);
        Replication spread = settled;
        for (DatacenterMigration each : atOnce ? move.together() : List.of(move)) {
            spread = spread.withReplicas(
                    each.targetName(),
                    operators.isPresent()
                            ? OperatorReplication.replicas(each)
                            : replicas(keyspace.name(), settled, each));
        }
        return new KeyspaceMove(
                keyspace.name(),
                keyspace.replication(),
                settled,
                spread,
                settled.equals(keyspace.replication()) || (operators.isEmpty() && placementKept(keyspace, move)),
                move.source());
    }

    /**
     * Returns the replication factor for the new datacenter. An existing factor there is kept, because the source
     * datacenter may already have been removed.
     */
    private static int replicas(String name, Replication settled, DatacenterMigration move) {
        int there = settled.replicasIn(move.targetName());
        return there > 0
                ? there
                : Math.min(wanted(name, settled, move), move.target().nodeCount());
    }

    /**
     * Returns the replication factor that the inventory requests for the new datacenter, or else the source's factor.
     */
    private static int wanted(String name, Replication settled, DatacenterMigration move) {
        return settled.replicasIn(move.source()) == 0
                ? 0
                : move.wish(name).flatMap(KeyspaceOptions::replicas).orElse(settled.replicasIn(move.source()));
    }

    int wanted(DatacenterMigration move) {
        return wanted(name, settled, move);
    }

    public boolean isSystemAuth() {
        return name.equals(SYSTEM_AUTH);
    }

    /** Returns whether this is one of Cassandra's system keyspaces, which hold almost no data. */
    public boolean isSystem() {
        return name.startsWith("system_");
    }

    public boolean isSettled() {
        return found.equals(settled);
    }

    /**
     * Returns whether an earlier migration of the same plan has already replicated the keyspace to the new datacenter.
     */
    public boolean isSpread() {
        return found.equals(spread);
    }

    /** Returns the replication after the source datacenter has been removed. */
    public Replication moved() {
        return spread.withoutDatacenter(source);
    }

    private static Replication settled(Keyspace keyspace, DatacenterMigration move) {
        Replication found = keyspace.replication();
        if (found.strategy().equals(Replication.SIMPLE)) {
            return Replication.perDatacenter(everywhere(found.factors().getOrDefault(SIMPLE_FACTOR, 1), move));
        }
        if (!keyspace.name().equals(SYSTEM_AUTH) || !found.isPerDatacenter()) {
            return found;
        }
        // Cassandra refuses any change of system_auth that leaves out a datacenter with active nodes.
        Map<String, Integer> factors = everywhere(found.replicasIn(move.source()), move);
        factors.putAll(found.factors());
        return Replication.perDatacenter(factors);
    }

    private static Map<String, Integer> everywhere(int factor, DatacenterMigration move) {
        List<String> datacenters = move.presentDatacenters();
        Map<String, Integer> factors = new TreeMap<>();
        for (String datacenter : datacenters) {
            int nodes = move.members(datacenter).size();
            factors.put(datacenter, datacenters.size() == 1 ? factor : Math.min(factor, nodes));
        }
        return factors;
    }

    /**
     * Returns whether switching from SimpleStrategy to NetworkTopologyStrategy keeps every row on the same nodes.
     *
     * <p>SimpleStrategy picks the next nodes on the ring, whereas NetworkTopologyStrategy picks the next racks. Both
     * pick the same nodes if there is only one datacenter and either the factor is one, every node is a replica, or the
     * racks make no difference.
     */
    private static boolean placementKept(Keyspace keyspace, DatacenterMigration move) {
        int factor = keyspace.replication().factors().getOrDefault(SIMPLE_FACTOR, 1);
        List<Member> members = move.members(move.source());
        long racks = members.stream().map(Member::rack).distinct().count();
        return keyspace.replication().strategy().equals(Replication.SIMPLE)
                && move.presentDatacenters().size() == 1
                && (factor == 1 || factor >= members.size() || racks == 1 || racks == members.size());
    }

    private static int rank(String name) {
        if (FIRST.contains(name)) {
            return FIRST.indexOf(name);
        }
        if (name.startsWith("system_")) {
            return FIRST.size();
        }
        return TOOLS.contains(name) ? FIRST.size() + 1 : FIRST.size() + 2;
    }
}
