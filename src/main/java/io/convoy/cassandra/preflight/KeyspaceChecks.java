package io.convoy.cassandra.preflight;

import io.convoy.base.DurationText;
import io.convoy.cassandra.model.Cql;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that every keyspace can be replicated to the new datacenter with its current definition. */
final class KeyspaceChecks {

    private static final int TABLES_NAMED = 5;

    private KeyspaceChecks() {}

    static List<PreflightCheck> all(WorkRates pace) {
        return List.of(
                KeyspaceChecks::unknownStrategy,
                KeyspaceChecks::ofEachNode,
                KeyspaceChecks::captured,
                KeyspaceChecks::alreadyThere,
                KeyspaceChecks::goneDatacenters,
                KeyspaceChecks::simpleStrategy,
                KeyspaceChecks::fewerNodesThanReplicas,
                KeyspaceChecks::unknownWish,
                KeyspaceChecks::singleReplicaOfRoles,
                (move, topology) -> tombstonesTooShort(move, topology, pace.catchUp(move)),
                KeyspaceChecks::elsewhere);
    }

    private static Stream<Finding> unknownStrategy(DatacenterMigration move, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> !keyspace.replication().isPerDatacenter())
                .filter(keyspace -> !keyspace.replication().strategy().equals(Replication.SIMPLE))
                .filter(keyspace -> !keyspace.replication().strategy().equals(Replication.LOCAL))
                .map(keyspace -> PreflightCheck.blocker(
                        subject(keyspace.name()),
                        "Convoy cannot count its replicas, because it is on "
                                + keyspace.replication().strategy() + ".",
                        "Change it to NetworkTopologyStrategy and repair it, or drop it; then plan again."));
    }

    private static Stream<Finding> ofEachNode(DatacenterMigration move, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.replication().strategy().equals(Replication.LOCAL))
                .map(keyspace -> PreflightCheck.warning(
                        subject(keyspace.name()),
                        "Each node keeps its own rows in it (LocalStrategy). They are not copied to "
                                + move.targetName() + ".",
                        "Make sure that the add-on that created it fills it again on new nodes, or save its rows. Then"
                                + " accept this by approving the plan."));
    }

    /**
     * Warns of tables with change data capture (CDC). Rows that a rebuild streams into such a table pass through the
     * commit log, so they are captured a second time.
     */
    private static Stream<Finding> captured(DatacenterMigration move, Topology topology) {
        return topology.keyspaces().stream().flatMap(keyspace -> named(keyspace, Keyspace.Table::captured).stream()
                .map(tables -> PreflightCheck.warning(
                        subject(keyspace.name()),
                        "Changes of " + tables
                                + " are captured (CDC). The rebuild sends all of their rows as changes to the new"
                                + " nodes and fills cdc_raw there. Once it is full, Cassandra refuses writes to these"
                                + " tables.",
                        "Set cdc_on_repair_enabled: false on the nodes of " + move.targetName()
                                + " until the rebuild is done, if their version has this setting. Otherwise run the"
                                + " reader of cdc_raw there from the start, and expect every row a second time. Then"
                                + " approve the plan.")));
    }

    private static Stream<Finding> alreadyThere(DatacenterMigration move, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.replication().replicasIn(move.targetName()) > 0)
                .filter(keyspace -> !OperatorReplication.decides(keyspace.name(), move))
                .map(keyspace -> PreflightCheck.blocker(
                        subject(keyspace.name()),
                        "It already has " + keyspace.replication().replicasIn(move.targetName()) + " replicas in "
                                + move.targetName() + ".",
                        "Roll back the run that created them. If no run did, remove " + move.targetName()
                                + " from its replication, unless its nodes hold the data."));
    }

    /**
     * Blocks keyspaces whose replication names a datacenter without nodes. Cassandra refuses every ALTER KEYSPACE that
     * names such a datacenter, even with zero replicas.
     */
    private static Stream<Finding> goneDatacenters(DatacenterMigration move, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.replication().isPerDatacenter())
                .filter(keyspace -> !OperatorReplication.decides(keyspace.name(), move))
                .flatMap(keyspace -> keyspace.replication().factors().keySet().stream()
                        .filter(datacenter -> !move.allDatacenters().contains(datacenter))
                        .filter(datacenter -> keyspace.replication().replicasIn(move.source()) > 0)
                        .map(datacenter -> PreflightCheck.blocker(
                                subject(keyspace.name()),
                                "Its replication names " + datacenter
                                        + ", which has no nodes. Cassandra refuses every change that keeps this name.",
                                "Run ALTER KEYSPACE " + Cql.name(keyspace.name()) + " WITH replication = "
                                        + Cql.map(keyspace.replication().withoutDatacenter(datacenter)) + ", then plan again.")));
    }

    private static Stream<Finding> simpleStrategy(DatacenterMigration move, Topology topology) {
        return move.keyspaces().stream()
                .filter(keyspace -> keyspace.found().strategy().equals(Replication.SIMPLE))
                .map(KeyspaceChecks::simple);
    }

    private static Finding simple(KeyspaceMove keyspace) {
        String message = "It is on SimpleStrategy, which ignores datacenters.";
        String planned = "Nothing to do: the plan changes it to " + keyspace.settled() + " before any node joins";
        if (keyspace.placementKept()) {
            return PreflightCheck.warning(
                    subject(keyspace.name()), message, planned + "; every row stays on the nodes where it is.");
        }
        return PreflightCheck.warning(
                subject(keyspace.name()),
                message
                        + " With replicas set per datacenter, rows belong on other nodes: reads may miss rows until"
                        + " the following repair has ended.",
                planned
                        + " and repairs it before and after. If clients cannot tolerate missing rows, change and repair it yourself at"
                        + " a quiet time, with the clients at consistency ALL, and plan again.");
    }

    private static Stream<Finding> fewerNodesThanReplicas(DatacenterMigration move, Topology topology) {
        String target = move.targetName();
        return move.keyspaces().stream()
                .filter(keyspace -> keyspace.spread().replicasIn(target) < keyspace.wanted(move))
                .map(keyspace -> PreflightCheck.warning(
                        subject(keyspace.name()),
                        "It should have " + keyspace.wanted(move) + " replicas, and " + target
                                + " has " + move.target().nodeCount() + " nodes: it gets "
                                + keyspace.spread().replicasIn(target) + ".",
                        "Add nodes to " + target
                                + " in the inventory, or accept fewer replicas by approving the plan."));
    }

    private static Stream<Finding> unknownWish(DatacenterMigration move, Topology topology) {
        Set<String> moved = move.keyspaces().stream().map(KeyspaceMove::name).collect(Collectors.toSet());
        return move.wishes().stream()
                .map(KeyspaceOptions::name)
                .filter(name -> !moved.contains(name))
                .map(name -> PreflightCheck.blocker(
                        subject(name),
                        "The inventory wants something special for it (target.keyspaces), but " + move.source()
                                + " has no such keyspace.",
                        "Correct its name in the inventory, or remove it there."));
    }

    private static Stream<Finding> singleReplicaOfRoles(DatacenterMigration move, Topology topology) {
        return move.keyspaces().stream()
                .filter(KeyspaceMove::isSystemAuth)
                .filter(keyspace -> keyspace.settled().replicasIn(move.source()) == 1
                        && move.members(move.source()).size() > 1)
                .map(keyspace -> PreflightCheck.warning(
                        subject(keyspace.name()),
                        "It has one replica in " + move.source()
                                + ": while the node that holds a role is down, no client can log in with it. The plan"
                                + " gives it one in " + move.targetName() + ", too.",
                        "Give it three replicas and repair it immediately ('nodetool repair --full system_auth' on"
                                + " every node), then plan again."));
    }

    private static Stream<Finding> tombstonesTooShort(DatacenterMigration move, Topology topology, Duration catchUp) {
        Map<String, String> tables = new TreeMap<>();
        topology.keyspaces().stream().filter(keyspace -> !keyspace.isSystem()).forEach(keyspace -> shortLived(
                        keyspace, catchUp)
                .ifPresent(named -> tables.put(keyspace.name(), named)));
        return tables.entrySet().stream()
                .map(entry -> PreflightCheck.warning(
                        subject(entry.getKey()),
                        "gc_grace_seconds of " + entry.getValue()
                                + " is shorter than the move, which is expected to take "
                                + DurationText.format(Duration.ofMinutes((catchUp.toSeconds() + 59) / 60))
                                + " from the first write in " + move.targetName()
                                + " to the verification. If a replica misses a deletion in this time, the deleted row"
                                + " comes back.",
                        "Set gc_grace_seconds to 864000 (ten days) until the move is over. Tables whose rows only"
                                + " expire may stay as they are."));
    }

    private static Optional<String> shortLived(Keyspace keyspace, Duration catchUp) {
        return named(keyspace, table -> table.gcGraceSeconds() < catchUp.toSeconds());
    }

    private static Optional<String> named(Keyspace keyspace, Predicate<Keyspace.Table> which) {
        List<String> names = keyspace.tables().stream()
                .filter(which)
                .map(Keyspace.Table::name)
                .sorted()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String named = names.stream().limit(TABLES_NAMED).collect(Collectors.joining(", "));
        return Optional.of(
                names.size() <= TABLES_NAMED ? named : named + " and " + (names.size() - TABLES_NAMED) + " more");
    }

    private static Stream<Finding> elsewhere(DatacenterMigration move, Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.replication().isPerDatacenter())
                .filter(keyspace -> keyspace.replication().replicasIn(move.source()) == 0)
                .filter(keyspace -> keyspace.replication().replicasIn(move.targetName()) == 0)
                .map(keyspace -> PreflightCheck.note(
                        subject(keyspace.name()),
                        "It has no replica in " + move.source() + ", so it gets none in " + move.targetName() + ".",
                        "Nothing to do, unless clients of " + move.targetName() + " are to use it."));
    }

    private static String subject(String keyspace) {
        return "keyspace " + keyspace;
    }
}
