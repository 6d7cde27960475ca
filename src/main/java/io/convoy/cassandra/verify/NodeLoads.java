package io.convoy.cassandra.verify;

import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the load that concurrent repair commands put on each node. Small commands can share a node, whereas a large
 * one uses its nodes exclusively.
 */
final class NodeLoads {

    private final Map<String, Long> bytes = new HashMap<>();
    private final Map<String, Integer> trees = new HashMap<>();

    void add(RepairCommand command) {
        command.nodes().forEach(node -> {
            bytes.merge(node, command.bytes(), Long::sum);
            trees.merge(node, command.trees(), Integer::sum);
        });
    }

    boolean admit(RepairCommand command) {
        return command.nodes().stream().allMatch(node -> !trees.containsKey(node) || hasRoom(node, command));
    }

    private boolean hasRoom(String node, RepairCommand command) {
        return trees.getOrDefault(node, 0) + command.trees() <= RepairSize.MOST_TREES
                && bytes.getOrDefault(node, 0L) + command.bytes() <= RepairSize.MOST_BYTES;
    }
}
