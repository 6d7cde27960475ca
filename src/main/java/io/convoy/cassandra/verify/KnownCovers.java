package io.convoy.cassandra.verify;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * An LRU cache of the repair commands of keyspaces. A large ring has thousands of commands, and they are the same at
 * every poll.
 */
final class KnownCovers {

    private static final int MOST = 12;

    private final Map<Key, List<RepairCommand>> covers = new LinkedHashMap<>(MOST, 0.75f, true);

    /** The inputs that determine a keyspace's commands. */
    record Key(String keyspace, String ring, Set<String> coordinators, RepairSize size) {}

    synchronized List<RepairCommand> of(Key key, Supplier<List<RepairCommand>> maker) {
        List<RepairCommand> known = covers.computeIfAbsent(key, ignored -> maker.get());
        if (covers.size() > MOST) {
            covers.remove(covers.keySet().iterator().next());
        }
        return known;
    }
}
