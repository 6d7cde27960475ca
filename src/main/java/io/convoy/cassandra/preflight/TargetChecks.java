package io.convoy.cassandra.preflight;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.Topology;
import io.convoy.cassandra.settings.TokenLayout;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.PlannedNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the new datacenter: its addresses and racks must be usable, and nodes that have already joined must have no
 * rebuild history and enough disk space.
 */
final class TargetChecks {

    static final List<PreflightCheck> ALL = List.of(
            TargetChecks::addressTaken,
            TargetChecks::strangersInTarget,
            TargetChecks::fewerRacks,
            TargetChecks::unevenRacks,
            TargetChecks::remembersRebuild,
            TargetChecks::diskTooSmall);

    /**
     * The required free space as a multiple of a node's data. Compaction rewrites files while streamed ones are still
     * arriving.
     */
    private static final double ROOM_FOR_COMPACTION = 1.5;

    private TargetChecks() {}

    private static Stream<Finding> addressTaken(DatacenterMigration move, Topology topology) {
        return move.targetNodes().stream().flatMap(node -> node.address().stream()
                .flatMap(address -> owners(move, address))
                .map(owner -> taken(node, owner)));
    }

    private static Stream<Member> owners(DatacenterMigration move, String address) {
        return move.members().filter(member -> member.address().equals(address)).filter(member -> !member.datacenter()
                .equals(move.targetName()));
    }

    private static Finding taken(PlannedNode node, Member owner) {
        return PreflightCheck.blocker(
                "node " + node.name(),
                "Its address " + owner.address() + " already belongs to a node of " + owner.datacenter() + ".",
                "Give it its own address in the inventory.");
    }

    private static Stream<Finding> strangersInTarget(DatacenterMigration move, Topology topology) {
        int seen = move.members(move.targetName()).size();
        int planned = move.target().nodeCount();
        if (seen <= planned) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.blocker(
                "datacenter " + move.targetName(),
                "The ring already has " + Plurals.format(seen, "node") + " in it, the target " + planned + ".",
                "List every node in the target, or decommission those that do not belong there: ranges that they own"
                        + " would not be copied."));
    }

    private static Stream<Finding> fewerRacks(DatacenterMigration move, Topology topology) {
        long before = racks(move.sourceNodes());
        long after = racks(move.targetNodes());
        return move.keyspaces().stream().mapToInt(keyspace -> keyspace.spread().replicasIn(move.targetName())).max().stream()
                .filter(replicas -> after < replicas && after < before)
                .mapToObj(replicas -> PreflightCheck.warning(
                        "datacenter " + move.targetName(),
                        "It has " + Plurals.format(after, "rack") + " for up to " + replicas + " replicas, " + move.source()
                                + " has " + before + ": if one rack fails, a quorum may be lost.",
                        "Spread the new nodes over " + replicas
                                + " racks in the inventory, or accept this by approving the" + " plan."));
    }

    private static Stream<Finding> unevenRacks(DatacenterMigration move, Topology topology) {
        TargetSettings target = new TargetSettings(move);
        double mean = Math.min(1, (double) target.replicas() / move.target().nodeCount());
        double fullest = target.layout().largestShare();
        if (fullest <= mean * TokenLayout.TOLERANCE) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.warning(
                "datacenter " + move.targetName(),
                "Its racks differ in size: with " + Plurals.format(target.replicas(), "replica")
                        + " the fullest node stores " + Math.round(100 * fullest) + " % of the data, the average node "
                        + Math.round(100 * mean) + " %.",
                "Give every rack the same number of nodes, or size the nodes of the small racks for it."));
    }

    private static long racks(List<PlannedNode> nodes) {
        return nodes.stream().map(PlannedNode::rack).distinct().count();
    }

    /**
     * Blocks new nodes that list ranges as already streamed. Keyspaces that k8ssandra-operator has rebuilt itself are
     * exempt, because the plan clears their history.
     */
    private static Stream<Finding> remembersRebuild(DatacenterMigration move, Topology topology) {
        return move.members(move.targetName()).stream()
                .filter(member -> !member.rebuildMemory().stream()
                        .allMatch(keyspace -> OperatorReplication.decides(keyspace, move)))
                .map(member -> PreflightCheck.blocker(
                        RingChecks.node(member),
                        "It lists ranges of "
                                + member.rebuildMemory().stream()
                                        .distinct()
                                        .sorted()
                                        .collect(Collectors.joining(", "))
                                + " as already copied (system.available_ranges_v2). A rebuild would skip them or fail.",
                        "Delete the node with its data and create it again. Only if you know that it has no old data:"
                                + " as superuser, connected to this very node, DELETE FROM system.available_ranges_v2"
                                + " WHERE keyspace_name = …; never TRUNCATE, which empties it on every node."));
    }

    private static Stream<Finding> diskTooSmall(DatacenterMigration move, Topology topology) {
        long share = move.members(move.source()).stream()
                        .mapToLong(member -> member.load().bytes())
                        .sum()
                / move.target().nodeCount();
        ByteSize needed = new ByteSize((long) (share * ROOM_FOR_COMPACTION));
        return move.members(move.targetName()).stream().flatMap(member -> tooSmall(member, share, needed).stream());
    }

    private static Optional<Finding> tooSmall(Member member, long share, ByteSize needed) {
        if (member.diskFree().isEmpty()) {
            return Optional.of(PreflightCheck.note(
                    RingChecks.node(member),
                    "Its free disk space was not checked: Cassandra does not report it.",
                    "Make sure that it has " + needed + " free, for its share of " + new ByteSize(share)
                            + " and for compaction."));
        }
        return member.diskFree()
                .filter(free -> free.compareTo(needed) < 0)
                .map(free -> PreflightCheck.blocker(
                        RingChecks.node(member),
                        "It has " + free + " free, and needs " + needed + " for its share of " + new ByteSize(share)
                                + " and for compaction.",
                        "Give it a larger disk, or plan more nodes."));
    }
}
