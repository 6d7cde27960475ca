package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.Plurals;
import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.settings.TokenLayout;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.List;
import java.util.stream.Stream;

/** Warns of a new datacenter whose numbers of nodes, racks and replicas make it fragile or unbalanced. */
final class TargetLayoutChecks {

    /** With fewer replicas, a quorum is all of them. */
    private static final int FAULT_TOLERANT_REPLICAS = 3;

    private static final int MAX_LISTED_KEYSPACES = 5;
    private static final String ALLOCATION_KEY = "allocate_tokens_for_local_replication_factor";

    private TargetLayoutChecks() {}

    static Stream<Finding> check(DatacenterMigration migration, Topology topology) {
        return Stream.of(
                        checkNodeFailure(migration),
                        checkRackCount(migration),
                        checkRackBalance(migration),
                        checkTokenAllocation(migration))
                .flatMap(findings -> findings);
    }

    private static Stream<Finding> checkNodeFailure(DatacenterMigration migration) {
        List<String> fragile = migration.keyspaces().stream()
                // KeyspaceChecks reports a system_auth that has a single replica already.
                .filter(keyspace -> !keyspace.isSystem()
                        || (keyspace.isSystemAuth()
                                && keyspace.preparedReplication().replicasIn(migration.source()) > 1))
                .filter(keyspace -> countReplicas(keyspace, migration) < FAULT_TOLERANT_REPLICAS)
                .map(KeyspaceMigration::name)
                .toList();
        if (fragile.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.warning(
                "datacenter " + migration.targetName(),
                "It has fewer than 3 replicas of " + Texts.abbreviateList(fragile, MAX_LISTED_KEYSPACES)
                        + ": while one node is down, all LOCAL_QUORUM requests for its data fail"
                        + (fragile.contains(Keyspace.SYSTEM_AUTH) ? ", and logins can fail too." : "."),
                "Plan at least 3 nodes, with 3 replicas (target.keyspaces), or accept this by approving the plan."));
    }

    /** A single rack on both sides causes no warning, because such a cluster does not use racks. */
    private static Stream<Finding> checkRackCount(DatacenterMigration migration) {
        long sourceRacks = countRacks(migration.sourceNodes());
        long targetRacks = countRacks(migration.targetNodes());
        return migration.keyspaces().stream().mapToInt(keyspace -> countReplicas(keyspace, migration)).max().stream()
                .filter(replicas -> targetRacks < replicas && (targetRacks < sourceRacks || targetRacks == 2))
                .mapToObj(replicas -> PreflightCheck.warning(
                        "datacenter " + migration.targetName(),
                        "It has " + Plurals.format(targetRacks, "rack") + " for up to " + replicas + " replicas, "
                                + migration.source() + " has " + sourceRacks
                                + ": if one rack fails, a quorum may be lost.",
                        "Spread the new nodes over " + replicas
                                + " racks in the inventory, or accept this by approving the" + " plan."));
    }

    /**
     * Warns if racks of unequal size make the fullest new node store more than the tolerated multiple of the average
     * node's share of a keyspace. Racks can balance one replication factor and not another.
     */
    private static Stream<Finding> checkRackBalance(DatacenterMigration migration) {
        TargetSettings target = new TargetSettings(migration);
        TokenLayout layout = target.tokenLayout();
        return Stream.concat(
                        Stream.of(target.replicationFactor()),
                        migration.keyspaces().stream()
                                .filter(keyspace -> !keyspace.isSystem())
                                .map(keyspace -> countReplicas(keyspace, migration)))
                .distinct()
                .flatMap(replicas -> checkShares(migration, layout, replicas));
    }

    private static Stream<Finding> checkShares(DatacenterMigration migration, TokenLayout layout, int replicas) {
        double meanShare = Math.min(1, (double) replicas / migration.target().nodeCount());
        double largestShare = layout.computeLargestShare(replicas);
        if (largestShare <= meanShare * TokenLayout.TOLERANCE) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.warning(
                "datacenter " + migration.targetName(),
                "Its racks differ in size: with " + Plurals.format(replicas, "replica")
                        + " the fullest node stores " + Math.round(100 * largestShare)
                        + " % of the data, the average node "
                        + Math.round(100 * meanShare) + " %.",
                "Give every rack the same number of nodes, or size the nodes of the small racks for it."));
    }

    /** Cassandra allocates tokens only in a single rack, or in at least as many racks as replicas. */
    private static Stream<Finding> checkTokenAllocation(DatacenterMigration migration) {
        long racks = countRacks(migration.targetNodes());
        return new TargetSettings(migration)
                        .expectedSettings()
                        .find(ALLOCATION_KEY)
                        .flatMap(value -> TargetSettings.parsePositiveInt(value, Integer.MAX_VALUE))
                        .filter(replicas -> racks > 1 && racks < replicas)
                        .stream()
                        .map(replicas -> PreflightCheck.warning(
                                "datacenter " + migration.targetName(),
                                "It has " + racks + " racks, and " + ALLOCATION_KEY + " is " + replicas
                                        + ": a node that is added without initial_token will not start.",
                                "Use one rack or at least " + replicas + ", or lower that setting to " + racks
                                        + " for the new nodes."));
    }

    private static long countRacks(List<PlannedNode> nodes) {
        return nodes.stream().map(PlannedNode::rack).distinct().count();
    }

    private static int countReplicas(KeyspaceMigration keyspace, DatacenterMigration migration) {
        return keyspace.expandedReplication().replicasIn(migration.targetName());
    }
}
