package io.convoy.cassandra.marks;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What all nodes of a cluster reported at one moment. A replica that misses a write gets it later from the coordinator, unless the
 * coordinator keeps no hints, has given up on the replica (which it counts), or was restarted.
 *
 * @param started since when each node's process runs, by its host id; without those that did not answer
 * @param abandoned how many writes for a node, by its address, were not kept for it
 * @param keepsHints whether every node keeps what others miss
 * @param writes how many writes the nodes have coordinated, by {@link #writesKey}; empty in marks of older releases
 * @param undelivered hints written minus hints delivered, by the datacenter that wrote them; empty in marks of older releases
 */
public record Mark(
        Instant at,
        Map<String, Long> started,
        Map<String, Long> abandoned,
        boolean keepsHints,
        Optional<Map<String, Long>> writes,
        Optional<Map<String, Long>> undelivered) {

    public Mark {
        started = Map.copyOf(started);
        abandoned = Map.copyOf(abandoned);
        writes = writes.map(Map::copyOf);
        undelivered = undelivered.map(Map::copyOf);
    }

    public Mark(Instant at, Map<String, Long> started, Map<String, Long> abandoned, boolean keepsHints) {
        this(at, started, abandoned, keepsHints, Optional.empty(), Optional.empty());
    }

    public static String writesKey(String datacenter, String keyspace) {
        return datacenter + "/" + keyspace;
    }

    /** Nodes that may lack a write since an earlier moment; empty where it may be any of them. */
    public Optional<Set<String>> lackingSince(Mark before) {
        if (!keepsHints || !before.keepsHints || !started.equals(before.started)) {
            return Optional.empty();
        }
        Set<String> lacking = new TreeSet<>();
        abandoned.forEach((node, count) -> {
            if (count > before.abandoned.getOrDefault(node, 0L)) {
                lacking.add(node);
            }
        });
        return Optional.of(lacking);
    }

    /** Tells whether every write that a replica has missed since the earlier mark was stored as a hint. */
    public boolean hasKeptAllHintsSince(Mark before) {
        return lackingSince(before).filter(Set::isEmpty).isPresent();
    }

    /** Tells whether the datacenter's nodes have run without a restart and have coordinated no write to the keyspace. */
    public boolean hasNoWritesSince(Mark before, String datacenter, String keyspace) {
        return started.equals(before.started)
                && writes.isPresent()
                && countWrites(datacenter, keyspace).equals(before.countWrites(datacenter, keyspace));
    }

    private Optional<Long> countWrites(String datacenter, String keyspace) {
        return writes.map(counts -> counts.getOrDefault(writesKey(datacenter, keyspace), 0L));
    }

    /**
     * Tells whether the datacenter has more undelivered hints than before. When it lists none, they have expired, were truncated, or lie
     * in the open file of a node whose delivery is paused, which Cassandra does not list.
     */
    public boolean hasMoreUndeliveredHints(Mark before, String datacenter) {
        return countUndelivered(datacenter) > before.countUndelivered(datacenter);
    }

    private long countUndelivered(String datacenter) {
        return undelivered.map(counts -> counts.getOrDefault(datacenter, 0L)).orElse(0L);
    }

    /** A comparison that relied on an earlier mark has not looked for the writes of hints that went missing since. */
    public Mark keepingUndeliveredOf(Mark before) {
        Map<String, Long> lowest = new HashMap<>(undelivered.orElse(Map.of()));
        lowest.replaceAll((datacenter, count) -> Math.min(count, before.countUndelivered(datacenter)));
        return new Mark(at, started, abandoned, keepsHints, writes, Optional.of(lowest));
    }

    /**
     * Leaves out nodes whose loss an operator has accepted. Their share of a sum is unknown and could hide as many later events on other
     * nodes, so the sums of a mark that included them start from zero.
     */
    public Mark without(Collection<String> hostIds, Collection<String> addresses) {
        Map<String, Long> running = new HashMap<>(started);
        hostIds.forEach(running::remove);
        if (running.size() < started.size()) {
            return new Mark(at, running, Map.of(), keepsHints, Optional.of(Map.of()), undelivered);
        }
        Map<String, Long> missed = new HashMap<>(abandoned);
        addresses.forEach(missed::remove);
        return new Mark(at, running, missed, keepsHints, writes, undelivered);
    }
}
