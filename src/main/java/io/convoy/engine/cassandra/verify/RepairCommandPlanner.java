package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Splits the repair of a keyspace into repair commands, using few coordinators. Each command stays within
 * the limits of {@link RepairSize} on bytes and Merkle trees, unless it has only a single range. The same ring always
 * gives the same commands in the same order.
 */
final class RepairCommandPlanner {

    private final String keyspace;
    private final RepairSize size;
    private final List<RepairCommand> commands = new ArrayList<>();
    private final List<TokenRange> pendingRanges = new ArrayList<>();
    private final List<Set<String>> pendingReplicaSets = new ArrayList<>();
    private int pendingTrees;
    private long pendingBytes;

    private RepairCommandPlanner(String keyspace, RepairSize size) {
        this.keyspace = keyspace;
        this.size = size;
    }

    /**
     * Returns repair commands that together cover every range of which at least one of the coordinators is a replica.
     *
     * @param ownedRanges the ranges, each with only the replicas that take part in the repair
     */
    static List<RepairCommand> planCommands(
            String keyspace, List<OwnedRange> ownedRanges, Set<String> coordinators, RepairSize size) {
        return planCommands(keyspace, CoordinatorRanges.assign(ownedRanges, coordinators), size);
    }

    static List<RepairCommand> planCommands(String keyspace, List<CoordinatorRanges> assignment, RepairSize size) {
        return interleave(assignment.stream()
                .map(ranges -> new RepairCommandPlanner(keyspace, size).split(ranges))
                .toList());
    }

    /** Interleaves the coordinators' commands, so that consecutive commands mostly need different nodes. */
    private static List<RepairCommand> interleave(List<List<RepairCommand>> commandsByCoordinator) {
        int maxCommands =
                commandsByCoordinator.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, maxCommands)
                .boxed()
                .flatMap(index -> commandsByCoordinator.stream()
                        .filter(commands -> index < commands.size())
                        .map(commands -> commands.get(index)))
                .toList();
    }

    private List<RepairCommand> split(CoordinatorRanges ranges) {
        ranges.groups().forEach(group -> addGroup(ranges.coordinator(), group));
        finishCommand(ranges.coordinator());
        return commands;
    }

    private void addGroup(String coordinator, CoordinatorRanges.ReplicaGroup group) {
        int trees = group.replicas().size() * Math.max(1, size.tables());
        boolean isInCommand = false;
        for (TokenRange range : group.ranges()) {
            for (TokenRange piece : size.splitRange(range)) {
                long bytes = size.estimateBytesIn(piece);
                if (pendingBytes + bytes > RepairSize.MAX_BYTES_PER_COMMAND
                        || (!isInCommand && pendingTrees + trees > RepairSize.MAX_TREES_PER_COMMAND)) {
                    finishCommand(coordinator);
                    isInCommand = false;
                }
                if (!isInCommand) {
                    pendingReplicaSets.add(group.replicas());
                    pendingTrees += trees;
                    isInCommand = true;
                }
                pendingRanges.add(piece);
                pendingBytes += bytes;
            }
        }
    }

    private void finishCommand(String coordinator) {
        if (!pendingRanges.isEmpty()) {
            Set<String> nodes = pendingReplicaSets.size() == 1
                    ? pendingReplicaSets.get(0)
                    : pendingReplicaSets.stream().flatMap(Set::stream).collect(Collectors.toSet());
            commands.add(new RepairCommand(coordinator, keyspace, pendingRanges, nodes, pendingBytes, pendingTrees));
        }
        pendingTrees = 0;
        pendingRanges.clear();
        pendingReplicaSets.clear();
        pendingBytes = 0;
    }
}
