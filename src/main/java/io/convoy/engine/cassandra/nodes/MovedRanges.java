package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.ring.LostMember;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.plan.model.Replication;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The token ranges that get a new replica when a lost node is removed: those of which it was a replica.
 *
 * @param byFactor the ranges for each replication factor in the node's datacenter, which alone determines them
 */
record MovedRanges(Map<Integer, List<TokenRange>> byFactor) {

    static final NoteKey<MovedRanges> KEY = new NoteKey<>("moved-ranges", MovedRanges.class);

    /** Reads the ranges while the node is still in the ring. */
    static MovedRanges read(
            LostMember member, Map<String, Replication> keyspaces, Function<String, List<OwnedRange>> readRanges) {
        Map<Integer, List<TokenRange>> byFactor = new TreeMap<>();
        keyspaces.forEach((name, replication) -> {
            if (member.keyspacesToRepair().contains(name)) {
                byFactor.computeIfAbsent(
                        replication.replicasIn(member.datacenter()), factor -> readRanges.apply(name).stream()
                                .filter(owned -> owned.replicas().contains(member.address()))
                                .map(OwnedRange::range)
                                .toList());
            }
        });
        return new MovedRanges(byFactor);
    }

    /** Selects the ranges of the present ring that overlap the moved ones, or all if those are unknown. */
    Predicate<TokenRange> select(int factor) {
        NavigableMap<BigInteger, BigInteger> startsByEnd = new TreeMap<>();
        byFactor.getOrDefault(factor, List.of())
                .forEach(moved -> startsByEnd.put(new BigInteger(moved.right()), new BigInteger(moved.left())));
        if (startsByEnd.isEmpty()) {
            return range -> true;
        }
        return range -> {
            BigInteger start = new BigInteger(range.left());
            BigInteger end = new BigInteger(range.right());
            Map.Entry<BigInteger, BigInteger> next =
                    Objects.requireNonNullElse(startsByEnd.higherEntry(start), startsByEnd.firstEntry());
            return contains(start, end, next.getKey()) || contains(next.getValue(), next.getKey(), end);
        };
    }

    private static boolean contains(BigInteger start, BigInteger end, BigInteger token) {
        boolean isAfterStart = token.compareTo(start) > 0;
        boolean isUpToEnd = token.compareTo(end) <= 0;
        return start.compareTo(end) < 0 ? (isAfterStart && isUpToEnd) : (isAfterStart || isUpToEnd);
    }
}
