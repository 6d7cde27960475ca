package io.convoy.engine.cassandra.preflight;

import static io.convoy.engine.cassandra.model.Keyspace.SYSTEM_AUTH;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.migration.plan.model.Replication;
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
public record KeyspaceMigration(
        String name,
        Replication currentReplication,
        Replication preparedReplication,
        Replication expandedReplication,
        boolean placementUnchanged,
        String source) {

    private static final String REPLICATION_FACTOR_KEY = "replication_factor";
    private static final int AUTH_REPLICAS = 3;
    private static final List<String> FIRST_KEYSPACES = List.of(SYSTEM_AUTH, "system_distributed", "system_traces");
    private static final List<String> TOOL_KEYSPACES = List.of("reaper", "reaper_db");

    /**
     * The order in which keyspaces are migrated: system_auth first, so that every new node can authenticate clients,
     * then the other system keyspaces, the keyspaces of tools, and the user keyspaces.
     */
    static final Comparator<KeyspaceMigration> MIGRATION_ORDER = Comparator.comparing(
                    (KeyspaceMigration keyspace) -> rankInMigrationOrder(keyspace.name))
            .thenComparing(KeyspaceMigration::name);

    static KeyspaceMigration of(Keyspace keyspace, DatacenterMigration migration) {
        Optional<Replication> operatorReplication =
                OperatorReplication.findInitialReplication(keyspace.name(), migration);
        Replication preparedReplication =
                operatorReplication.orElseGet(() -> computePreparedReplication(keyspace, migration));
        boolean expandToAllAtOnce =
                operatorReplication.isPresent() || keyspace.name().equals(SYSTEM_AUTH);
        Replication expandedReplication = preparedReplication;
        for (DatacenterMigration datacenterMigration :
                expandToAllAtOnce ? migration.allMigrationsOfPlan() : List.of(migration)) {
            expandedReplication = expandedReplication.withReplicas(
                    datacenterMigration.targetName(),
                    operatorReplication.isPresent()
                            ? OperatorReplication.replicasInManagedDatacenter(datacenterMigration)
                            : computeTargetReplicas(keyspace.name(), preparedReplication, datacenterMigration));
        }
        return new KeyspaceMigration(
                keyspace.name(),
                keyspace.replication(),
                preparedReplication,
                expandedReplication,
                preparedReplication.equals(keyspace.replication())
                        || (operatorReplication.isEmpty() && keepsPlacement(keyspace, migration)),
                migration.source());
    }

    /**
     * Returns the keyspace's replication factor for the new datacenter. If the keyspace already has replicas there,
     * that factor is kept rather than derived from the old datacenter, which may already have been removed.
     */
    private static int computeTargetReplicas(
            String name, Replication preparedReplication, DatacenterMigration migration) {
        int existingReplicas = preparedReplication.replicasIn(migration.targetName());
        // An abandoned rollback can leave a single replica of system_auth, in a datacenter that serves no client.
        boolean isLeftover =
                migration.isFollowUp() && existingReplicas == 1 && !migration.hasDataIn(migration.targetName());
        return existingReplicas > 0 && !isLeftover
                ? existingReplicas
                : Math.min(
                        desiredReplicas(name, preparedReplication, migration),
                        migration.target().nodeCount());
    }

    /**
     * Returns the keyspace's replication factor for the new datacenter: the one that the inventory requests, or else
     * the default.
     */
    private static int desiredReplicas(String name, Replication preparedReplication, DatacenterMigration migration) {
        return preparedReplication.replicasIn(migration.source()) == 0
                ? 0
                : migration
                        .findKeyspaceOptions(name)
                        .flatMap(KeyspaceOptions::replicas)
                        .orElse(chooseDefaultReplicas(name, preparedReplication, migration));
    }

    /**
     * Keeps the source's factor, except for a single replica of system_auth. Added replicas deny logins and permissions
     * until they are repaired, so only a datacenter without clients can get them safely.
     */
    private static int chooseDefaultReplicas(
            String name, Replication preparedReplication, DatacenterMigration migration) {
        int replicas = preparedReplication.replicasIn(migration.source());
        return name.equals(SYSTEM_AUTH) && replicas == 1 && migration.target().nodeCount() >= AUTH_REPLICAS
                ? AUTH_REPLICAS
                : replicas;
    }

    int desiredReplicas(DatacenterMigration migration) {
        return desiredReplicas(name, preparedReplication, migration);
    }

    public boolean isSystemAuth() {
        return name.equals(SYSTEM_AUTH);
    }

    /** Returns whether this is one of Cassandra's system keyspaces, which hold almost no data. */
    public boolean isSystem() {
        return name.startsWith("system_");
    }

    public boolean isAlreadyPrepared() {
        return currentReplication.equals(preparedReplication);
    }

    /**
     * Returns a replication of system_auth to set and repair before the prepared one. Two empty replicas beside a single
     * full one would form a quorum that denies logins, whereas one empty replica never does.
     */
    public Optional<Replication> findIntermediateReplication(DatacenterMigration migration) {
        Replication intermediate = preparedReplication;
        for (String datacenter : migration.existingDatacenters()) {
            if (hasSingleReplicaIn(datacenter, migration)
                    && preparedReplication.replicasIn(datacenter) > 2
                    && migration.membersIn(datacenter).size() > 2) {
                intermediate = intermediate.withReplicas(datacenter, 2);
            }
        }
        return Optional.of(intermediate).filter(found -> isSystemAuth() && !found.equals(preparedReplication));
    }

    private boolean hasSingleReplicaIn(String datacenter, DatacenterMigration migration) {
        return currentReplication.isPerDatacenter()
                ? currentReplication.replicasIn(datacenter) == 1
                : migration.existingDatacenters().size() == 1
                        && currentReplication.factors().getOrDefault(REPLICATION_FACTOR_KEY, 1) == 1;
    }

    /** Returns whether the prepared replication can make a source node a replica of rows that it lacks. */
    boolean addsSourceReplicas(DatacenterMigration migration) {
        return currentReplication.isPerDatacenter()
                ? currentReplication.replicasIn(source)
                        < Math.min(
                                preparedReplication.replicasIn(source),
                                migration.membersIn(source).size())
                : !placementUnchanged;
    }

    /**
     * Returns whether the keyspace's replication already includes the new datacenter. This happens in a plan with
     * several new datacenters, because some keyspaces, such as system_auth, are extended to all of them at once.
     */
    public boolean isAlreadyExpanded() {
        return currentReplication.equals(expandedReplication);
    }

    /** Returns the replication after the source datacenter has been removed. */
    public Replication finalReplication() {
        return expandedReplication.withoutDatacenter(source);
    }

    private static Replication computePreparedReplication(Keyspace keyspace, DatacenterMigration migration) {
        Replication currentReplication = keyspace.replication();
        if (currentReplication.strategy().equals(Replication.SIMPLE)) {
            return Replication.perDatacenter(replicateToExistingDatacenters(
                    currentReplication.factors().getOrDefault(REPLICATION_FACTOR_KEY, 1), migration));
        }
        if (!keyspace.name().equals(SYSTEM_AUTH) || !currentReplication.isPerDatacenter()) {
            return currentReplication;
        }
        // Cassandra refuses any change of system_auth that leaves out a datacenter with active nodes.
        Map<String, Integer> factors =
                replicateToExistingDatacenters(currentReplication.replicasIn(migration.source()), migration);
        factors.putAll(currentReplication.factors());
        return Replication.perDatacenter(factors);
    }

    private static Map<String, Integer> replicateToExistingDatacenters(int factor, DatacenterMigration migration) {
        List<String> datacenters = migration.existingDatacenters();
        Map<String, Integer> factors = new TreeMap<>();
        for (String datacenter : datacenters) {
            int nodeCount = migration.membersIn(datacenter).size();
            factors.put(datacenter, datacenters.size() == 1 ? factor : Math.min(factor, nodeCount));
        }
        return factors;
    }

    /**
     * Returns whether switching from SimpleStrategy to NetworkTopologyStrategy keeps every row on the same nodes.
     *
     * <p>SimpleStrategy picks the next nodes on the ring, whereas NetworkTopologyStrategy picks the next racks. In a
     * cluster with one datacenter, both pick the same nodes in each of these cases:
     *
     * <ul>
     * <li>The replication factor is one.
     * <li>Every node is a replica.
     * <li>All nodes are in one rack, or each is in its own.
     * </ul>
     */
    private static boolean keepsPlacement(Keyspace keyspace, DatacenterMigration migration) {
        int factor = keyspace.replication().factors().getOrDefault(REPLICATION_FACTOR_KEY, 1);
        List<RingMember> members = migration.membersIn(migration.source());
        long rackCount = members.stream().map(RingMember::rack).distinct().count();
        return keyspace.replication().strategy().equals(Replication.SIMPLE)
                && migration.existingDatacenters().size() == 1
                && (factor == 1 || factor >= members.size() || rackCount == 1 || rackCount == members.size());
    }

    private static int rankInMigrationOrder(String name) {
        if (FIRST_KEYSPACES.contains(name)) {
            return FIRST_KEYSPACES.indexOf(name);
        }
        if (name.startsWith("system_")) {
            return FIRST_KEYSPACES.size();
        }
        return TOOL_KEYSPACES.contains(name) ? FIRST_KEYSPACES.size() + 1 : FIRST_KEYSPACES.size() + 2;
    }
}
