package io.convoy.engine.cassandra.verify;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the load that concurrent repair commands put on each node. Small commands can share a node, whereas a large
 * one uses its nodes  exclusively.
 *
 * <p>A node coordinates only one real repair at a time. Cassandra 5.0 writes a repair's history on a thread that handles
 * replicas' responses, of which it has one per core. If repairs occupy them all, every request of that node times out.
 * Paxos repairs do not write that history.
 *
 */
final class RepairLoadTracker {

    /** As many as one command can ask of each of two replicas. */
    private static final int MAX_VALIDATIONS_PER_NODE = RepairSize.MAX_TREES_PER_COMMAND / 2;

    /** A tree has no more leaves than partitions, so the limit on bytes also bounds the memory of these trees. */
    private static final int MAX_TREES_PER_COORDINATOR = 3 * RepairSize.MAX_TREES_PER_COMMAND;

    private final Map<String, Load> loadByNode = new HashMap<>();
    private final Set<String> coordinators = new HashSet<>();
    private final RepairCommand.Kind kind;

    RepairLoadTracker(RepairCommand.Kind kind) {
        this.kind = kind;
    }

    /** Each replica builds only its own Merkle trees, whereas the coordinator holds those of all replicas. */
    private record Load(long bytes, double validations, int heldTrees) {
        static Load of(RepairCommand command, String node) {
            return new Load(
                    command.bytesPerNode(),
                    (double) command.treeCount() / command.nodes().size(),
                    node.equals(command.coordinator()) ? command.treeCount() : 0);
        }

        Load plus(Load other) {
            return new Load(bytes + other.bytes, validations + other.validations, heldTrees + other.heldTrees);
        }

        boolean isWithinLimits() {
            return bytes <= RepairSize.MAX_BYTES_PER_COMMAND
                    && validations <= MAX_VALIDATIONS_PER_NODE
                    && heldTrees <= MAX_TREES_PER_COORDINATOR;
        }
    }

    void add(RepairCommand command) {
        coordinators.add(command.coordinator());

        command.nodes().forEach(node -> loadByNode.merge(node, Load.of(command, node), Load::plus));
    }

    boolean canAdmit(RepairCommand command) {
        return switch (kind) {
            case TRANSACTIONS -> true;
            case REPAIR, PULL -> !coordinators.contains(command.coordinator()) && fitsAllNodes(command);
        };
    }

    private boolean fitsAllNodes(RepairCommand command) {

        // The coordinator rules out most commands, so it is checked first.
        if (!hasCapacity(command.coordinator(), command)) {
            return false;
        }
        for (String node : command.nodes()) {
            if (!hasCapacity(node, command)) {
                return false;
            }
        }
        return true;
    }

    private boolean hasCapacity(String node, RepairCommand command) {
        Load load = loadByNode.get(node);
        return load == null || load.plus(Load.of(command, node)).isWithinLimits();
    }
}
