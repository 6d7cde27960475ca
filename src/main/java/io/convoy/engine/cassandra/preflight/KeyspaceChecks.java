package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that every keyspace can be replicated to the new datacenter with its current definition.
 *
 * <p>Each check returns findings: notes, warnings, or blockers that prevent the plan's approval. The source is the old
 * datacenter and the target is the new one. A keyspace's "prepared" replication has explicit factors for the existing
 * datacenters; its "expanded" replication also includes the target.
 */
final class KeyspaceChecks {

    private static final int MAX_TABLES_LISTED = 5;

    private KeyspaceChecks() {}

    static List<PreflightCheck> createChecks(WorkRates rates) {
        return List.of(
                KeyspaceChecks::checkUnknownStrategy,
                KeyspaceChecks::checkLocalStrategy,
                KeyspaceChecks::checkChangeDataCapture,
                KeyspaceChecks::checkGlobalReadRepair,
                KeyspaceChecks::checkReplicasAlreadyInTarget,
                KeyspaceChecks::checkRemovedDatacenters,
                KeyspaceChecks::checkSimpleStrategy,
                KeyspaceChecks::checkEnoughNodesForReplicas,
                KeyspaceChecks::checkOptionsMatchKeyspaces,
                KeyspaceChecks::checkSingleAuthReplica,
                KeyspaceChecks::checkEmptyAuthReplicas,
                (migration, topology) -> checkGcGraceSeconds(migration, topology, rates.estimateCatchUp(migration)),
                KeyspaceChecks::noteDeletedRows,
                KeyspaceChecks::noteKeyspacesOutsideSource);
    }

    /** Only a keyspace with several replicas can have one that missed a deletion. */
    private static Stream<Finding> noteDeletedRows(DatacenterMigration migration, Topology topology) {
        List<String> compared = migration.comparedKeyspaces();
        String keyspaces = topology.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystem() && compared.contains(keyspace.name()))
                .filter(keyspace ->
                        keyspace.replication().factors().values().stream().anyMatch(factor -> factor > 1))
                .map(Keyspace::name)
                .sorted()
                .collect(Collectors.joining(", "));
        return keyspaces.isEmpty()
                ? Stream.empty()
                : Stream.of(PreflightCheck.note(
                        "deleted rows",
                        "Deleted rows can come back in " + keyspaces
                                + " if a replica missed their deletion and was not repaired within gc_grace_seconds. The copy brings such a row to a new replica. Like any quorum read, the sample can spread it in "
                                + migration.source() + ".",
                        "The move needs no repair first, and "
                                + (migration.existingDatacenters().size() > 1
                                        ? "a repair across datacenters would also bring back the rows whose deletion only another datacenter missed."
                                        : "a repair would bring the same rows back.")
                                + " If deletions must hold, have the application repeat them."));
    }

    private static Stream<Finding> checkUnknownStrategy(DatacenterMigration migration, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> !keyspace.replication().isPerDatacenter())
                .filter(keyspace -> !keyspace.replication().strategy().equals(Replication.SIMPLE))
                .filter(keyspace -> !keyspace.replication().strategy().equals(Replication.LOCAL))
                .map(keyspace -> PreflightCheck.blocker(
                        formatSubject(keyspace.name()),
                        "Convoy cannot count its replicas, because it is on "
                                + keyspace.replication().strategy() + ".",
                        "While its clients are stopped, repair it, change it to NetworkTopologyStrategy and repair it"
                                + " again; then plan again."));
    }

    private static Stream<Finding> checkLocalStrategy(DatacenterMigration migration, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.replication().strategy().equals(Replication.LOCAL))
                .map(keyspace -> PreflightCheck.warning(
                        formatSubject(keyspace.name()),
                        "Each node keeps its own rows in it (LocalStrategy). They are not copied to "
                                + migration.targetName() + ".",
                        "Make sure that the add-on that created it fills it again on new nodes, or save its rows. Then"
                                + " accept this by approving the plan."));
    }

    /**
     * Warns of tables with change data capture (CDC). Rows that a rebuild streams into such a table pass through the
     * commit log, so they are captured a second time.
     */
    private static Stream<Finding> checkChangeDataCapture(DatacenterMigration migration, Topology topology) {
        return topology.keyspaces().stream()
                .flatMap(keyspace -> listMatchingTables(keyspace, Keyspace.Table::hasCdc).stream()
                        .map(tables -> PreflightCheck.warning(
                                formatSubject(keyspace.name()),
                                "Changes of " + tables
                                        + " are captured (CDC). The rebuild sends all of their rows as changes to the new"
                                        + " nodes and fills cdc_raw there. Once it is full, Cassandra refuses writes to these"
                                        + " tables.",
                                "Set cdc_on_repair_enabled: false on the nodes of " + migration.targetName()
                                        + " until the rebuild is done, if their version has this setting. Otherwise run the"
                                        + " reader of cdc_raw there from the start, and expect every row a second time. Then"
                                        + " approve the plan.")));
    }

    private static Stream<Finding> checkGlobalReadRepair(DatacenterMigration migration, Topology topology) {
        if (migration.sourceHas(NodeFeature.LOCAL_READ_REPAIR)) {
            return Stream.empty();
        }
        return topology.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystem())
                .flatMap(
                        keyspace -> listMatchingTables(keyspace, Keyspace.Table::hasGlobalReadRepair).stream()
                                .map(
                                        tables -> PreflightCheck.warning(
                                                formatSubject(keyspace.name()),
                                                "read_repair_chance of " + tables
                                                        + " is above 0. That share of the reads also goes to "
                                                        + migration.targetName()
                                                        + ", even at LOCAL_QUORUM, and can wait for its empty replicas.",
                                                "Set read_repair_chance = 0 on these tables before the run. dclocal_read_repair_chance can stay.")));
    }

    private static Stream<Finding> checkReplicasAlreadyInTarget(DatacenterMigration migration, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace ->
                        !migration.isFollowUp() && keyspace.replication().replicasIn(migration.targetName()) > 0)
                .filter(keyspace -> !OperatorReplication.isManagedByOperator(keyspace.name(), migration))
                .map(keyspace -> topology.members().stream()
                                .noneMatch(member -> member.datacenter().equals(migration.targetName()))
                        ? reportRemovedDatacenter(keyspace, migration.targetName())
                        : PreflightCheck.blocker(
                                formatSubject(keyspace.name()),
                                "It already has " + keyspace.replication().replicasIn(migration.targetName())
                                        + " replicas in " + migration.targetName() + ".",
                                "Roll back the run that created them, if it is active. Otherwise remove "
                                        + migration.targetName()
                                        + " from its replication, unless its nodes hold the data."));
    }

    /**
     * Blocks keyspaces whose replication names a datacenter without nodes. Cassandra refuses every ALTER KEYSPACE that
     * names such a datacenter, even with zero replicas.
     */
    private static Stream<Finding> checkRemovedDatacenters(DatacenterMigration migration, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.replication().isPerDatacenter())
                .filter(keyspace -> !OperatorReplication.isManagedByOperator(keyspace.name(), migration))
                .flatMap(keyspace -> keyspace.replication().factors().keySet().stream()
                        .filter(datacenter -> !migration.allDatacenters().contains(datacenter))
                        .filter(datacenter -> keyspace.replication().replicasIn(migration.source()) > 0)
                        .map(datacenter -> reportRemovedDatacenter(keyspace, datacenter)));
    }

    private static Finding reportRemovedDatacenter(Keyspace keyspace, String datacenter) {
        return PreflightCheck.blocker(
                formatSubject(keyspace.name()),
                "Its replication names " + datacenter
                        + ", which has no nodes. Cassandra refuses every change that keeps this name.",
                "Run ALTER KEYSPACE " + Cql.quoteIdentifier(keyspace.name()) + " WITH replication = "
                        + Cql.formatReplication(keyspace.replication().withoutDatacenter(datacenter))
                        + ", then plan again.");
    }

    private static Stream<Finding> checkSimpleStrategy(DatacenterMigration migration, Topology topology) {
        return migration.keyspaces().stream()
                .filter(keyspace -> keyspace.currentReplication().strategy().equals(Replication.SIMPLE))
                .filter(keyspace -> !keyspace.isSystemAuth() || keyspace.placementUnchanged())
                .map(KeyspaceChecks::describeSimpleStrategyRisk);
    }

    /** Warns if the plan itself gives old nodes replicas of system_auth that are empty until its repair has ended. */
    private static Stream<Finding> checkEmptyAuthReplicas(DatacenterMigration migration, Topology topology) {
        return migration.keyspaces().stream()
                .filter(keyspace ->
                        keyspace.isSystemAuth() && migration.sourceSettings().requiresLogin())
                .filter(keyspace -> keyspace.addsSourceReplicas(migration))
                .map(
                        keyspace -> PreflightCheck.warning(
                                formatSubject(keyspace.name()),
                                "The plan changes it from " + keyspace.currentReplication() + " to "
                                        + keyspace.preparedReplication()
                                        + (migration.isOperatorManaged() ? ", as k8ssandra-operator would" : "")
                                        + ". Until the following repair has ended, logins and requests of connected clients can fail in "
                                        + migration.source() + ".",
                                "Agree on a time with the clients' owners, and do not pause the run before that repair has ended. The same change by hand is no safer."));
    }

    private static Finding describeSimpleStrategyRisk(KeyspaceMigration keyspace) {
        String message = "It is on SimpleStrategy, which ignores datacenters.";
        String conversion = "plan changes it to " + keyspace.preparedReplication() + " before any node joins";
        if (keyspace.placementUnchanged()) {
            return PreflightCheck.note(
                    formatSubject(keyspace.name()),
                    message,
                    "Nothing to do: the " + conversion + "; every row stays on the nodes where it is.");
        }
        return PreflightCheck.warning(
                formatSubject(keyspace.name()),
                message
                        + " With replicas set per datacenter, rows belong on other nodes: reads may miss rows until"
                        + " the following repair has ended.",
                "The " + conversion
                        + " and repairs it before and after."
                        + (keyspace.isSystem()
                                ? ""
                                : " If clients cannot tolerate missing rows, do it"
                                        + " yourself at a quiet time: repair it, set the clients to consistency ALL, change it and"
                                        + " repair it again. At ALL, requests fail while a replica is down. Then restore the"
                                        + " clients' level, and plan again."));
    }

    private static Stream<Finding> checkEnoughNodesForReplicas(DatacenterMigration migration, Topology topology) {
        String target = migration.targetName();
        return migration.keyspaces().stream()
                .filter(keyspace ->
                        keyspace.expandedReplication().replicasIn(target) < keyspace.desiredReplicas(migration))
                .map(keyspace -> PreflightCheck.warning(
                        formatSubject(keyspace.name()),
                        "It should have " + keyspace.desiredReplicas(migration) + " replicas, and " + target
                                + " has " + migration.target().nodeCount() + " nodes: it gets "
                                + keyspace.expandedReplication().replicasIn(target) + ".",
                        "Add nodes to " + target
                                + " in the inventory, or accept fewer replicas by approving the plan."));
    }

    private static Stream<Finding> checkOptionsMatchKeyspaces(DatacenterMigration migration, Topology topology) {
        Set<String> migratedKeyspaces =
                migration.keyspaces().stream().map(KeyspaceMigration::name).collect(Collectors.toSet());
        return migration.keyspaceOptions().stream()
                .map(KeyspaceOptions::name)
                .filter(name -> !migratedKeyspaces.contains(name))
                .filter(name -> !migration.isFollowUp()
                        || topology.keyspaces().stream()
                                .noneMatch(keyspace -> keyspace.name().equals(name)))
                .map(name -> PreflightCheck.blocker(
                        formatSubject(name),
                        "The inventory wants something special for it (target.keyspaces), but " + migration.source()
                                + " has no such keyspace.",
                        "Correct its name in the inventory, or remove it there."));
    }

    private static Stream<Finding> checkSingleAuthReplica(DatacenterMigration migration, Topology topology) {
        return migration.keyspaces().stream()
                .filter(keyspace ->
                        keyspace.isSystemAuth() && migration.sourceSettings().requiresLogin())
                .filter(keyspace -> keyspace.preparedReplication().replicasIn(migration.source()) == 1
                        && migration.membersIn(migration.source()).size() > 1)
                .map(
                        keyspace -> PreflightCheck.warning(
                                formatSubject(keyspace.name()),
                                "It has one replica in " + migration.source()
                                        + ": while the node that holds a role is down, no client can log in with it. The plan"
                                        + " gives it "
                                        + keyspace.expandedReplication().replicasIn(migration.targetName()) + " in "
                                        + migration.targetName() + ".",
                                "Do not add replicas in " + migration.source()
                                        + " while clients use it: until a repair has ended, they deny logins and permissions."));
    }

    /**
     * Warns of tables whose tombstones may be purged before a deletion that a new replica missed is repaired.
     *
     * @param catchUpDuration the expected time from the first write in the new datacenter to the verification of its
     *     data
     */
    private static Stream<Finding> checkGcGraceSeconds(
            DatacenterMigration migration, Topology topology, Duration catchUpDuration) {
        Map<String, String> tableListByKeyspace = new TreeMap<>();
        topology.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystem())
                .forEach(keyspace -> listTablesWithShortGcGrace(keyspace, catchUpDuration)
                        .ifPresent(tableList -> tableListByKeyspace.put(keyspace.name(), tableList)));
        return tableListByKeyspace.entrySet().stream()
                .map(entry -> PreflightCheck.warning(
                        formatSubject(entry.getKey()),
                        "gc_grace_seconds of " + entry.getValue()
                                + " is shorter than the move, which is expected to take "
                                + DurationText.format(Duration.ofMinutes((catchUpDuration.toSeconds() + 59) / 60))
                                + " from the first write in " + migration.targetName()
                                + " to the verification. If a replica misses a deletion in this time, the deleted row"
                                + " comes back.",
                        "Set gc_grace_seconds to "
                                + suggestGcGrace(catchUpDuration).toSeconds()
                                + " until the move is over, if reads can bear the additional tombstones"
                                + " (tombstone_failure_threshold). Leave tables whose rows only expire as they are."));
    }

    /** Returns Cassandra's default of ten days, or twice the move's length if that is more. */
    static Duration suggestGcGrace(Duration catchUpDuration) {
        return Duration.ofDays(Math.max(10, 2 * (catchUpDuration.toDays() + 1)));
    }

    private static Optional<String> listTablesWithShortGcGrace(Keyspace keyspace, Duration catchUpDuration) {
        return listMatchingTables(keyspace, table -> table.gcGraceSeconds() < catchUpDuration.toSeconds());
    }

    private static Optional<String> listMatchingTables(Keyspace keyspace, Predicate<Keyspace.Table> tableFilter) {
        List<String> names = keyspace.tables().stream()
                .filter(tableFilter)
                .map(Keyspace.Table::name)
                .sorted()
                .toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Texts.abbreviateList(names, MAX_TABLES_LISTED));
    }

    private static Stream<Finding> noteKeyspacesOutsideSource(DatacenterMigration migration, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.replication().isPerDatacenter())
                .filter(keyspace -> keyspace.replication().replicasIn(migration.source()) == 0)
                .filter(keyspace -> keyspace.replication().replicasIn(migration.targetName()) == 0)
                .map(keyspace -> PreflightCheck.note(
                        formatSubject(keyspace.name()),
                        "It has no replica in " + migration.source() + ", so it gets none in " + migration.targetName()
                                + ".",
                        "Nothing to do, unless clients of " + migration.targetName() + " are to use it."));
    }

    private static String formatSubject(String keyspace) {
        return "keyspace " + keyspace;
    }
}
