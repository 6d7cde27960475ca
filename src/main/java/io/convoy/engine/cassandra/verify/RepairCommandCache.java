package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.OwnedRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * An LRU cache of the repair commands of keyspaces. A large ring has thousands of commands, and they are the same at
 * every poll.
 */
final class RepairCommandCache {

    /** A Paxos repair needs the few commands of every keyspace at each poll, and a pass the many of a few. */
    private static final int MAX_ENTRIES = 128;

    private static final int MIN_ENTRIES = 12;
    private static final int MAX_COMMANDS = 50_000;

    private static final int MAX_ASSIGNMENTS = 2;

    private final Map<Key, List<RepairCommand>> commandsByKey = new LinkedHashMap<>(MAX_ENTRIES, 0.75f, true);
    private final Deque<Assignment> assignments = new ArrayDeque<>();

    private record Assignment(AssignmentKey key, List<CoordinatorRanges> ranges) {}

    /**
     * The inputs that determine a keyspace's repair commands.
     *
     * @param placementFingerprint a digest of the ring and the keyspace's replication
     */
    record Key(String keyspace, String placementFingerprint, Set<String> coordinators, RepairSize size) {}

    /** The inputs that determine which node coordinates each range. */
    record AssignmentKey(
            List<String> hosts, Set<String> coordinators, Optional<RingBatch> batch, List<OwnedRange> ranges) {}

    /** Keeps the latest assignments, because the next keyspace usually has the same replication. */
    synchronized List<CoordinatorRanges> getOrAssign(AssignmentKey key, Supplier<List<CoordinatorRanges>> factory) {
        for (Assignment known : assignments) {
            if (known.key().equals(key)) {
                return known.ranges();
            }
        }
        assignments.addFirst(new Assignment(key, factory.get()));
        if (assignments.size() > MAX_ASSIGNMENTS) {
            assignments.removeLast();
        }
        return assignments.getFirst().ranges();
    }

    synchronized List<RepairCommand> getOrCreate(Key key, Supplier<List<RepairCommand>> factory) {
        List<RepairCommand> commands = commandsByKey.computeIfAbsent(key, ignored -> factory.get());
        while (commandsByKey.size() > MAX_ENTRIES
                || (commandsByKey.size() > MIN_ENTRIES
                        && commandsByKey.values().stream().mapToInt(List::size).sum() > MAX_COMMANDS)) {
            commandsByKey.remove(commandsByKey.keySet().iterator().next());
        }
        return commands;
    }
}
