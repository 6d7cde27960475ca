package io.convoy.cassandra.verify;

import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Splits the repair or comparison of a keyspace into commands, using few coordinators. Each command stays within the
 * limits of {@link RepairSize} on bytes and trees, unless it has only a single range. The same ring always gives the
 * same commands in the same order.
 */
final class RepairCover {

    private final String keyspace;
    private final RepairSize size;
    private final List<RepairCommand> commands = new ArrayList<>();
    private final List<TokenRange> ranges = new ArrayList<>();
    private final Set<List<String>> sessions = new HashSet<>();
    private long bytes;

    private RepairCover(String keyspace, RepairSize size) {
        this.keyspace = keyspace;
        this.size = size;
    }

    /**
     * Returns the commands that cover every range with a replica among the coordinators.
     *
     * @param ownedRanges the ranges, each with only the replicas that take part
     */
    static List<RepairCommand> of(String keyspace, List<OwnedRange> owned, Set<String> coordinators, RepairSize size) {
        Map<String, Integer> counts = new TreeMap<>();
        owned.forEach(range -> count(range, coordinators, counts, 1));
        List<OwnedRange> open = owned;
        List<List<RepairCommand>> byCoordinator = new ArrayList<>();
        while (!counts.isEmpty()) {
            String most = Collections.max(counts.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            Map<Boolean, List<OwnedRange>> its = open.stream()
                    .collect(Collectors.partitioningBy(range -> range.replicas().contains(most)));
            RepairCover cover = new RepairCover(keyspace, size);
            cover.add(most, its.getOrDefault(true, List.of()));
            byCoordinator.add(cover.commands);
            its.getOrDefault(true, List.of()).forEach(range -> count(range, coordinators, counts, -1));
            open = its.getOrDefault(false, List.of());
        }
        return inTurns(byCoordinator);
    }

    /** Adjusts the number of unassigned ranges of each coordinator that is a replica of this range. */
    private static void count(OwnedRange range, Set<String> coordinators, Map<String, Integer> counts, int more) {
        range.replicas().stream()
                .filter(coordinators::contains)
                .forEach(replica -> counts.merge(replica, more, Integer::sum));
        counts.values().removeIf(open -> open == 0);
    }

    /** Interleaves the coordinators' commands, so that consecutive commands mostly need different nodes. */
    private static List<RepairCommand> inTurns(List<List<RepairCommand>> byCoordinator) {
        int longest = byCoordinator.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, longest)
                .boxed()
                .flatMap(turn -> byCoordinator.stream()
                        .filter(commands -> turn < commands.size())
                        .map(commands -> commands.get(turn)))
                .toList();
    }

    private void add(String coordinator, List<OwnedRange> its) {
        Map<String, List<OwnedRange>> byReplicas = new TreeMap<>();
        its.forEach(range -> byReplicas
                .computeIfAbsent(String.join(",", range.replicas()), ignored -> new ArrayList<>())
                .add(range));
        byReplicas.values().forEach(alike -> alike.forEach(range -> add(coordinator, range)));
        close(coordinator);
    }

    private void add(String coordinator, OwnedRange range) {
        for (TokenRange piece : size.pieces(range.range())) {
            boolean newSession = !sessions.contains(range.replicas());
            if (!ranges.isEmpty()
                    && (bytes + size.bytes(piece) > RepairSize.MOST_BYTES
                            || (newSession && trees() + trees(range.replicas()) > RepairSize.MOST_TREES))) {
                close(coordinator);
            }
            ranges.add(piece);
            sessions.add(range.replicas());
            bytes += size.bytes(piece);
        }
    }

    private int trees() {
        return sessions.stream().mapToInt(this::trees).sum();
    }

    private int trees(List<String> replicas) {
        return replicas.size() * Math.max(1, size.tables());
    }

    private void close(String coordinator) {
        if (!ranges.isEmpty()) {
            Set<String> nodes = new HashSet<>();
            sessions.forEach(nodes::addAll);
            commands.add(new RepairCommand(coordinator, keyspace, ranges, nodes, bytes, trees()));
        }
        ranges.clear();
        sessions.clear();
        bytes = 0;
    }
}
