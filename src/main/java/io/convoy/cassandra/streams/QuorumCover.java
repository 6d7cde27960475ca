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
    private static final int MAX_ENUMERATED_SOURCES = 9;

    /** Compensates for floating-point error in sums of fractions. */
    private static final double ROUNDING_MARGIN = 1e-6;

    private final List<String> sources;
    private final List<String> targets;
    private final int sourceFactor;
    private final int targetFactor;
    private final int[] writeQuorums;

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
        this.writeQuorums = listWriteQuorums();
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
    boolean isSatisfiedBy(Map<String, ? extends Collection<String>> reads) {
        return targets.stream().noneMatch(target -> sourcesOf(reads, target).isEmpty()) && computeDeficit(reads) == 0;
    }

    /**
     * Returns the number of missing target replicas, summed over all source quorums that may have acknowledged a write.
     * It is 0 if the cover is satisfied.
     */
    int computeDeficit(Map<String, ? extends Collection<String>> reads) {
        if (isEstimated()) {
            return estimateMaxDeficit(reads);
        }
        int[] sourceBitsByTarget = targets.stream()
                .mapToInt(target -> toSourceBits(sourcesOf(reads, target)))
                .toArray();
        int deficit = 0;
        for (int writeQuorum : writeQuorums) {
            int missingTargets = requiredTargets();
            for (int sourceBits : sourceBitsByTarget) {
                missingTargets -= (sourceBits & writeQuorum) == 0 ? 0 : 1;
            }
            deficit += Math.max(0, missingTargets);
        }
        return deficit;
    }

    private int toSourceBits(Collection<String> readSources) {
        int bits = 0;
        for (String source : readSources) {
            int index = sources.indexOf(source);
            bits |= index < 0 ? 0 : 1 << index;
        }
        return bits;
    }

    private int requiredTargets() {
        return Math.max(1, targets.size() - quorumSize(targetFactor) + 1);
    }

    /** Returns whether there are too many source quorums to enumerate. The deficit is then estimated conservatively. */
    boolean isEstimated() {
        return sources.size() > MAX_ENUMERATED_SOURCES;
    }

    /**
     * Returns an upper bound on the missing target replicas.
     *
     * <p>A quorum write can miss at most the sources outside a quorum, so a target that reads from more sources than
     * that has the write. For every other target, each of its sources is weighted with an equal fraction. The worst
     * case is that the write missed the sources with the highest total weight.
     */
    int estimateMaxDeficit(Map<String, ? extends Collection<String>> reads) {
        int maxSourcesWithoutWrite = Math.max(0, sources.size() - quorumSize(sourceFactor));
        Map<String, Double> weightBySource = new HashMap<>();
        int readingTargets = 0;
        for (String target : targets) {
            Collection<String> readSources = sourcesOf(reads, target);
            readingTargets += readSources.isEmpty() ? 0 : 1;
            if (readSources.size() <= maxSourcesWithoutWrite) {
                readSources.forEach(source -> weightBySource.merge(source, 1.0 / readSources.size(), Double::sum));
            }
        }
        double missingTargets = weightBySource.values().stream()
                .sorted(Comparator.reverseOrder())
                .limit(maxSourcesWithoutWrite)
                .mapToDouble(Double::doubleValue)
                .sum();
        return Math.max(0, requiredTargets() - (readingTargets - (int) (missingTargets + ROUNDING_MARGIN)));
    }

    /** Lists, as bit masks, every set of source replicas that has exactly the size of a quorum. */
    private int[] listWriteQuorums() {
        return isEstimated()
                ? new int[0]
                : IntStream.range(0, 1 << sources.size())
                        .filter(sourceSet -> Integer.bitCount(sourceSet) == quorumSize(sourceFactor))
                        .toArray();
    }

    static int quorumSize(int replicationFactor) {
        return replicationFactor / 2 + 1;
    }

    private static Collection<String> sourcesOf(Map<String, ? extends Collection<String>> reads, String target) {
        Collection<String> sources = reads.get(target);
        return sources == null ? List.of() : sources;
    }

    /** Returns a mutable map with an empty set of sources for each target. */
    Map<String, Set<String>> emptyReads() {
        Map<String, Set<String>> reads = new LinkedHashMap<>();
        targets.forEach(target -> reads.put(target, new LinkedHashSet<>()));
        return reads;
    }

    @Override
    public String toString() {
        return sources + " (" + sourceFactor + ") to " + targets + " (" + targetFactor + ")";
    }
}
