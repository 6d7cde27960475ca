package io.convoy.cassandra.streams;

import io.convoy.cassandra.model.TokenRange;
import io.convoy.inventory.model.Plurals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One JMX {@code rebuild} call, in which a new node streams ranges of one keyspace from several sources in parallel.
 *
 * <p>Cassandra receives the ranges and the sources as separate lists and streams each range from any source that holds
 * it. Each range must therefore be held by exactly one of the call's sources.
 *
 * @param target the address of the new node
 * @param bySource the ranges that each source sends
 */
public record RebuildCall(String target, String keyspace, Map<String, List<TokenRange>> bySource) {

    private static final int MOST_NAMES = 3;

    public RebuildCall {
        bySource = java.util.Collections.unmodifiableMap(new TreeMap<>(bySource));
    }

    public Set<String> sources() {
        return bySource.keySet();
    }

    public List<TokenRange> ranges() {
        return bySource.values().stream().flatMap(List::stream).toList();
    }

    /** Returns this call reduced to the given ranges. */
    public RebuildCall only(Collection<TokenRange> some) {
        Map<String, List<TokenRange>> kept = new TreeMap<>();
        bySource.forEach((source, ranges) -> {
            List<TokenRange> left = new ArrayList<>(ranges);
            left.retainAll(some);
            if (!left.isEmpty()) {
                kept.put(source, left);
            }
        });
        return new RebuildCall(target, keyspace, kept);
    }

    @Override
    public String toString() {
        String from = sources().size() > MOST_NAMES ? sources().size() + " nodes" : String.join(", ", sources());
        int ranges = bySource.values().stream().mapToInt(List::size).sum();
        return Plurals.format(ranges, "range") + " of " + keyspace + " from " + from;
    }
}
