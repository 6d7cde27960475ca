package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the new datacenter: its addresses must be usable, and nodes that have already joined must have no
 * rebuild history and enough disk space.
 */
final class TargetNodeChecks {

    static final List<PreflightCheck> ALL = List.of(
            TargetNodeChecks::checkAddressesFree,
            TargetNodeChecks::checkUnplannedNodes,
            TargetLayoutChecks::check,
            TargetNodeChecks::checkRebuildHistoryEmpty,
            TargetNodeChecks::checkDiskSpace);

    /**
     * The required free space as a multiple of a node's data. Compaction rewrites files while streamed ones are still
     * arriving.
     */
    private static final double COMPACTION_HEADROOM_FACTOR = 1.5;

    private TargetNodeChecks() {}

    private static Stream<Finding> checkAddressesFree(DatacenterMigration migration, Topology topology) {
        return migration.targetNodes().stream().flatMap(node -> node.address().stream()
                .flatMap(address -> findMembersUsingAddress(migration, address))
                .map(owner -> describeAddressConflict(node, owner)));
    }

    private static Stream<RingMember> findMembersUsingAddress(DatacenterMigration migration, String address) {
        return migration
                .members()
                .filter(member -> member.inventoryAddress().equals(address))
                .filter(member -> !member.datacenter().equals(migration.targetName()));
    }

    private static Finding describeAddressConflict(PlannedNode node, RingMember owner) {
        return PreflightCheck.blocker(
                "node " + node.name(),
                "Its address " + owner.address() + " already belongs to a node of " + owner.datacenter() + ".",
                "Give it its own address in the inventory.");
    }

    private static Stream<Finding> checkUnplannedNodes(DatacenterMigration migration, Topology topology) {
        int ringNodeCount = migration.membersIn(migration.targetName()).size();
        int plannedNodeCount = migration.target().nodeCount();
        if (ringNodeCount <= plannedNodeCount) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.blocker(
                "datacenter " + migration.targetName(),
                "The ring already has " + Plurals.format(ringNodeCount, "node") + " in it, the target "
                        + plannedNodeCount + ".",
                "List every node in the target, or decommission those that do not belong there: ranges that they own"
                        + " would not be copied."));
    }

    /**
     * Blocks the plan if a new node lists ranges in {@code system.available_ranges_v2}, because a rebuild would skip
     * them or fail. Keyspaces that k8ssandra-operator has rebuilt itself are exempt, because a step of the plan deletes
     * their entries. For a follow-up plan, see {@link FollowUpChecks}.
     */
    private static Stream<Finding> checkRebuildHistoryEmpty(DatacenterMigration migration, Topology topology) {
        return migration.membersIn(migration.targetName()).stream()
                .filter(member -> !migration.isFollowUp()
                        && !member.streamedKeyspaces().stream()
                                .allMatch(keyspace -> OperatorReplication.isManagedByOperator(keyspace, migration)))
                .map(member -> PreflightCheck.blocker(
                        RingChecks.formatNodeSubject(member),
                        "It lists ranges of "
                                + member.streamedKeyspaces().stream()
                                        .distinct()
                                        .sorted()
                                        .collect(Collectors.joining(", "))
                                + " as already copied (system.available_ranges_v2). A rebuild would skip them or fail.",
                        "If the node was created for this move, create it again without data; otherwise choose a new"
                                + " datacenter. Only if you know that it has no old data:"
                                + " as superuser, connected to this very node, DELETE FROM system.available_ranges_v2"
                                + " WHERE keyspace_name = …; never TRUNCATE, which empties it on every node."));
    }

    /**
     * Compares the inventory's {@code diskSize} with the data, which needs no running node. Only the blocker names the
     * data's size, because the text of an approvable plan must not change with every write.
     */
    static Optional<Finding> checkDeclaredDiskSize(DatacenterMigration migration) {
        return migration.targetDatacenter().diskSize().flatMap(disk -> {
            long share = migration.volume().estimateBytesPerTargetNode();
            String subject = "datacenter " + migration.targetName();
            String message = "Its diskSize is " + disk.toDiskString() + ", and each node gets ";
            String remedy =
                    "Raise diskSize or plan more nodes, so that a third of each disk stays free for compaction.";
            if (share >= disk.bytes()) {
                return Optional.of(
                        PreflightCheck.blocker(subject, message + "about " + new ByteSize(share) + ".", remedy));
            }
            return share * COMPACTION_HEADROOM_FACTOR > (double) disk.bytes()
                    ? Optional.of(PreflightCheck.warning(subject, message + "more than two thirds of that.", remedy))
                    : Optional.empty();
        });
    }

    private static Stream<Finding> checkDiskSpace(DatacenterMigration migration, Topology topology) {
        long bytesPerNode = migration.volume().estimateBytesPerTargetNode();
        ByteSize requiredSpace = new ByteSize((long) (bytesPerNode * COMPACTION_HEADROOM_FACTOR));
        return migration.membersIn(migration.targetName()).stream()
                .flatMap(member -> checkNodeDiskSpace(member, bytesPerNode, requiredSpace).stream());
    }

    private static Optional<Finding> checkNodeDiskSpace(RingMember member, long bytesPerNode, ByteSize requiredSpace) {
        if (member.diskFree().isEmpty()) {
            return Optional.of(PreflightCheck.note(
                    RingChecks.formatNodeSubject(member),
                    "Its free disk space was not checked: Cassandra does not report it.",
                    "Make sure that it has " + requiredSpace + " free, for its share of " + new ByteSize(bytesPerNode)
                            + " and for compaction."));
        }
        return member.diskFree()
                .filter(freeSpace -> freeSpace.compareTo(requiredSpace) < 0)
                .map(freeSpace -> PreflightCheck.blocker(
                        RingChecks.formatNodeSubject(member),
                        "It has " + freeSpace + " free, and needs " + requiredSpace + " for its share of "
                                + new ByteSize(bytesPerNode) + " and for compaction.",
                        "Give it a larger disk, or plan more nodes."));
    }
}
