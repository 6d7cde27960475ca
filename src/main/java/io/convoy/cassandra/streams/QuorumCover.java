package io.convoy.cassandra.streams;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Decides whether the target replicas of one range read from enough source replicas to keep every write that reached a
 * quorum.
 *
 * <p>A write that was acknowledged at quorum is on some quorum-sized set of source replicas. It is safe if so many
 * targets read from that set that every target quorum includes one of them. The cover is satisfied if this is true for
 * <em>each</em> such set. With equal replication factors, any perfect matching suffices. If there are fewer targets
 * than sources, some targets must read the range from several sources.
 */
final class QuorumCover {

    /**
     * The largest number of sources whose quorums are enumerated. system_auth may have a replica on every node, which
     * gives too many sets.
     */
    private static final int MOST_TO_GO_THROUGH = 9;

    /** Compensates for floating-point error in sums of fractions. */
    private static final double INEXACT = 1e-6;

    private final List<String> sources;
    private final List<String> targets;
    private final int sourceFactor;
    private final int targetFactor;
    private final int[] acknowledging;

    /**
     * Creates the cover of one range.
     *
     * @param sources the range's replicas in the source datacenter, in ring order, whether they are up or not
     * @param targets its replicas in the target datacenter, in ring order
     * @param sourceFactor the keyspace's replication factor in the source datacenter
     * @param targetFactor its replication factor in the target datacenter
     */
    QuorumCover(List<String> sources, List<String> targets, int sourceFactor, int targetFactor) {
        this.sources = List.copyOf(sources);
        this.targets = List.copyOf(targets);
        this.sourceFactor = sourceFactor;
        this.targetFactor = targetFactor;
        this.acknowledging = acknowledging();
    }

    List<String> sources() {
        return sources;
    }

    List<String> targets() {
        return targets;
    }

    int sourceFactor() {
        return sourceFactor;
    }

    int targetFactor() {
        return targetFactor;
    }

    /**
     * Returns whether these reads, given as the sources of each target, preserve every write that a source quorum has.
     */
    boolean holds(Map<String, ? extends Collection<String>> reads) {
        return targets.stream().noneMatch(target -> of(reads, target).isEmpty()) && deficit(reads) == 0;
    }

    /**
     * Returns the number of missing target replicas, summed over all source quorums that may have acknowledged a write.
     * It is 0 if the cover is satisfied.
     */
    int deficit(Map<String, ? extends Collection<String>> reads) {
        if (isEstimated()) {
            return mostDeficit(reads);
        }
        int[] byTarget =
                targets.stream().mapToInt(target -> bits(of(reads, target))).toArray();
        int deficit = 0;
        for (int written : acknowledging) {
            int missing = needed();
            for (int read : byTarget) {
                missing -= (read & written) == 0 ? 0 : 1;
            }
            deficit += Math.max(0, missing);
        }
        return deficit;
    }

    private int bits(Collection<String> some) {
        int bits = 0;
        for (String source : some) {
            int place = sources.indexOf(source);
            bits |= place < 0 ? 0 : 1 << place;
        }
        return bits;
    }

    private int needed() {
        return Math.max(1, targets.size() - quorum(targetFactor) + 1);
    }

    /** Returns whether there are too many source quorums to enumerate. The deficit is then estimated conservatively. */
    boolean isEstimated() {
        return sources.size() > MOST_TO_GO_THROUGH;
    }

    /**
     * Returns an upper bound on the missing target replicas.
     *
     * <p>A quorum write can miss at most the sources outside a quorum, so a target that reads from more sources than
     * that has the write. For every other target, each of its sources is weighted with an equal fraction. The worst
     * case is that the write missed the sources with the highest total weight.
     */
    int mostDeficit(Map<String, ? extends Collection<String>> reads) {
        int passedBy = Math.max(0, sources.size() - quorum(sourceFactor));
        Map<String, Double> parts = new HashMap<>();
        int reading = 0;
        for (String target : targets) {
            Collection<String> some = of(reads, target);
            reading += some.isEmpty() ? 0 : 1;
            if (some.size() <= passedBy) {
                some.forEach(source -> parts.merge(source, 1.0 / some.size(), Double::sum));
            }
        }
        double missing = parts.values().stream()
                .sorted(Comparator.reverseOrder())
                .limit(passedBy)
                .mapToDouble(Double::doubleValue)
                .sum();
        return Math.max(0, needed() - (reading - (int) (missing + INEXACT)));
    }

    /** Lists, as bit masks, every set of source replicas that has exactly the size of a quorum. */
    private int[] acknowledging() {
        return isEstimated()
                ? new int[0]
                : IntStream.range(0, 1 << sources.size())
                        .filter(set -> Integer.bitCount(set) == quorum(sourceFactor))
                        .toArray();
    }

    static int quorum(int replicationFactor) {
        return replicationFactor / 2 + 1;
    }

    private static Collection<String> of(Map<String, ? extends Collection<String>> reads, String target) {
        Collection<String> sources = reads.get(target);
        return sources == null ? List.of() : sources;
    }

    /** Returns a mutable map with an empty set of sources for each target. */
    Map<String, Set<String>> noReads() {
        Map<String, Set<String>> reads = new LinkedHashMap<>();
        targets.forEach(target -> reads.put(target, new LinkedHashSet<>()));
        return reads;
    }

    @Override
    public String toString() {
        return sources + " (" + sourceFactor + ") to " + targets + " (" + targetFactor + ")";
    }
}
