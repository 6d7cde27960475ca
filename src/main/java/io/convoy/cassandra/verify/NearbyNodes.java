package io.convoy.cassandra.verify;

import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Keyspace;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Selects the node through which a table part is read. It prefers a replica of the part, so that the reads are spread
 * over the datacenter like the data.
 */
final class NearbyNodes {

    private final ClusterLook look;
    private final Map<String, NavigableMap<Long, List<String>>> owners = new ConcurrentHashMap<>();

    NearbyNodes(ClusterLook look) {
        this.look = look;
    }

    /**
     * Returns the coordinator for reading the part in one datacenter.
     *
     * @param failures the number of consecutive failed reads; each failure selects another node
     */
    CqlNode of(String datacenter, Keyspace keyspace, TablePart part, int failures) {
        Set<String> up = look.nodes(List.of(datacenter));
        up.retainAll(look.live());
        String any = up.stream()
                .findFirst()
                .orElseThrow(() -> new UnreachableException("No node of " + datacenter + " is up"));
        NavigableMap<Long, List<String>> ranges =
                owners.computeIfAbsent(keyspace.name(), ignored -> look.owners(keyspace, any));
        List<String> owning = Optional.ofNullable(
                        ranges.ceilingEntry(part.stretch().until()))
                .or(() -> Optional.ofNullable(ranges.firstEntry()))
                .map(Map.Entry::getValue)
                .orElse(List.of());
        return look.link().cql(choose(owning, up, failures));
    }

    /**
     * Returns a live replica. Each failure selects the next one, and after all replicas have failed, the other live
     * nodes follow.
     */
    static String choose(List<String> owners, Set<String> up, int failures) {
        List<String> order = Stream.concat(owners.stream().filter(up::contains), up.stream())
                .distinct()
                .toList();
        return order.get(failures % order.size());
    }
}
