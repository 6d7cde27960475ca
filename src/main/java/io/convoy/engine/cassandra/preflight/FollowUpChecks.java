package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.migration.plan.model.Finding;
import java.util.List;
import java.util.stream.Stream;

/** Checks the new datacenter that an abandoned run or rollback has left. The plan deletes nothing there, so the operator must. */
final class FollowUpChecks {

    private FollowUpChecks() {}

    static Stream<Finding> check(DatacenterMigration migration, Topology topology) {
        return migration.isFollowUp()
                ? Stream.of(warnOfClients(migration), checkMissingNodes(migration), checkWithdrawnCopies(migration))
                        .flatMap(findings -> findings)
                : Stream.empty();
    }

    private static Stream<Finding> warnOfClients(DatacenterMigration migration) {
        return Stream.of(
                PreflightCheck.warning(
                        "abandoned run",
                        "Convoy does not know whether the copy in " + migration.targetName()
                                + " is complete, and repeats it. Until compaction, that can double the data on its disks.",
                        "Check the free space. Move no client before the run asks. Start stopped clients where the others run, or else where they ran last."));
    }

    static Stream<Finding> checkMissingNodes(DatacenterMigration migration) {
        String target = migration.targetName();
        int members = migration.membersIn(target).size();
        if (migration.hasAllTargetNodes()) {
            return Stream.empty();
        }
        String message =
                "The ring has " + members + " of its " + migration.target().nodeCount() + " nodes";
        return Stream.of(
                migration.hasDataIn(target)
                        ? PreflightCheck.blocker(
                                "datacenter " + target,
                                message + ". The others would join empty, and clients may read from them.",
                                "Add them yourself with auto_bootstrap: true, or remove them from the target.")
                        : PreflightCheck.warning(
                                "datacenter " + target,
                                message + ", and the plan orders the others.",
                                "First delete the new machines that a rollback has decommissioned, because they cannot join again. Remove lost and replaced ones from the target."));
    }

    /** Files stay on a node that has lost its replicas, and miss every deletion from then on. */
    private static Stream<Finding> checkWithdrawnCopies(DatacenterMigration migration) {
        List<String> copied = migration.membersIn(migration.targetName()).stream()
                .flatMap(member -> member.streamedKeyspaces().stream())
                .toList();
        return migration.keyspaces().stream()
                .filter(keyspace ->
                        !keyspace.isSystem() && keyspace.currentReplication().replicasIn(migration.targetName()) == 0)
                .map(KeyspaceMigration::name)
                .map(name -> {
                    String cleanup = "'nodetool cleanup " + name + "' on every node of " + migration.targetName();
                    return copied.contains(name)
                            ? PreflightCheck.blocker(
                                    "keyspace " + name,
                                    "The new nodes have an outdated copy of it, which could bring deleted rows back.",
                                    "Run " + cleanup
                                            + ". Then, connected to each of them, DELETE FROM system.available_ranges_v2 (3.11: available_ranges) WHERE keyspace_name = '"
                                            + name + "'.")
                            : PreflightCheck.warning(
                                    "keyspace " + name,
                                    "If a rollback has withdrawn it from the new nodes, their old files could bring deleted rows back.",
                                    "Run " + cleanup + " before the run.");
                });
    }
}
