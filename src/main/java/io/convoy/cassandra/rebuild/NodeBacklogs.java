package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.JmxNode;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.StorageService;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.ObjectName;

/**
 * Delays rebuild calls to new nodes that cannot keep up. A node that drops client writes or has many pending
 * compactions starts its next call when it has caught up, or after ten minutes at the latest.
 *
 * <p>After such a wait, the node is not delayed again for the rest of the hour. Otherwise each of hundreds of small
 * keyspaces could wait ten minutes.
 */
final class NodeBacklogs {

    private static final long MANY_COMPACTIONS = 1_000;
    private static final Duration LONGEST = Duration.ofMinutes(10);
    private static final Duration UNTIL_NEXT = Duration.ofHours(1);

    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    /**
     * The metrics that show whether a node is overloaded.
     *
     * @param droppedWrites the mutations dropped since the node started
     * @param pendingCompactions the compaction tasks that are waiting
     */
    record Load(long dropped, long compactions) {

        private static final ObjectName DROPPED =
                StorageService.bean("org.apache.cassandra.metrics:type=DroppedMessage,scope=MUTATION,name=Dropped");
        private static final ObjectName PENDING =
                StorageService.bean("org.apache.cassandra.metrics:type=Compaction,name=PendingTasks");

        static Load of(JmxNode node) {
            return new Load(
                    ((Number) node.ask(beans -> beans.getAttribute(DROPPED, "Count"))).longValue(),
                    ((Number) node.ask(beans -> beans.getAttribute(PENDING, "Value"))).longValue());
        }
    }

    /** A node's last dropped-write count, the start of its backlog, and whether its next call is being delayed. */
    private record Seen(long dropped, Optional<Instant> since, boolean waits) {}

    /**
     * Returns whether the node can start another rebuild call now. A node that lacks these metrics is never delayed.
     */
    boolean allowMore(JmxNode node, Instant now) {
        try {
            return allowMore(node.address(), Load.of(node), now);
        } catch (NodeRefusedException e) {
            return true;
        }
    }

    boolean allowMore(String node, Load load, Instant now) {
        Seen last = seen.getOrDefault(node, new Seen(load.dropped(), Optional.empty(), false));
        boolean behind = load.dropped() > last.dropped() || load.compactions() > MANY_COMPACTIONS;
        Instant begun = last.since().orElse(now);
        Instant since = Duration.between(begun, now).compareTo(UNTIL_NEXT) < 0 ? begun : now;
        boolean waits = behind && Duration.between(since, now).compareTo(LONGEST) < 0;
        seen.put(node, new Seen(load.dropped(), behind ? Optional.of(since) : Optional.empty(), waits));
        return !waits;
    }

    /** Returns those of the given nodes whose next call is being delayed. */
    Set<String> behind(Set<String> nodes) {
        Set<String> behind = new TreeSet<>(nodes);
        behind.removeIf(
                node -> Optional.ofNullable(seen.get(node)).filter(Seen::waits).isEmpty());
        return behind;
    }
}
