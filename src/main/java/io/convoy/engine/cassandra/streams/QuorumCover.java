package io.convoy.engine.cassandra.streams;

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
 * Decides whether streaming one token range to a new datacenter preserves every write that reached a quorum. The
 * <em>sources</em> are the range's replicas in the old datacenter, and the <em>targets</em> are those in the new one.
 *
 * <p>A write may exist on just one quorum of the sources. It is preserved if enough targets stream from these sources
 * that every quorum of targets includes one with the write. The cover, that is, the choice of sources for each target,
 * is <em>satisfied</em> if this holds for every possible quorum of sources.
 *
 * <p>With equal replication factors, it suffices that each target streams from a different source. With fewer targets
 * than sources, some targets must stream the range from several sources.
 */
final class QuorumCover {

    /**
     * The largest number of source replicas for which every possible quorum is checked individually. With more, as when
     * system_auth has a replica on every node, there are too many combinations and an estimate is used.
     */
    private static final int MAX_ENUMERATED_SOURCES = 9;

    /**
     * The tolerance that is added to a sum of fractions before it is rounded down, to compensate for floating-point
     * error.
     */
    private static final double ROUNDING_MARGIN = 1e-6;

    private final List<String> sources;
    private final List<String> targets;
    private final int sourceFactor;
    private final int targetFactor;
    private final int[] writeQuorums;

    /**
     * Creates the check for one token range.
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
     * Returns whether, after streaming, every quorum of the new replicas would see every write that a quorum of the
     * source replicas has.
     *
     * @param reads the source replicas from which each new replica streams
     */
    boolean isSatisfiedBy(Map<String, ? extends Collection<String>> reads) {
        return targets.stream().noneMatch(target -> sourcesOf(reads, target).isEmpty()) && computeDeficit(reads) == 0;
    }

    /**
     * Measures how far a choice of streaming sources is from preserving every quorum write; 0 means that it does. A
     * write survives if at least {@link #requiredTargets} new replicas stream from a source replica that has it. The
     * result adds up, over all possible quorums of source replicas, how many new replicas are missing for that.
     *
     * @param reads the source replicas from which each new replica streams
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

    /**
     * Returns whether there are too many source replicas to check each possible quorum of them. {@code computeDeficit}
     * then returns a conservative estimate.
     */
    boolean isEstimated() {
        return sources.size() > MAX_ENUMERATED_SOURCES;
    }

    /**
     * Returns an upper bound on how many more new replicas (targets) must receive a quorum write so that every quorum
     * of targets sees it.
     *
     * <p>A quorum write can miss only a minority of the source replicas. A target that streams from more sources than
     * such a minority therefore has the write. Every other target spreads a weight of 1 evenly over its sources. It
     * lacks the write only if all its sources do, in which case its whole weight lies on sources that missed the write.
     * The highest total weight of any minority of sources therefore bounds the number of targets that lack the write.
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

    /** Lists, as bit masks, every set of source replicas that has the size of a quorum, less the replicas that are missing. */
    private int[] listWriteQuorums() {
        // A replica that has left the ring may have been in a write's quorum.
        int copies = Math.max(1, quorumSize(sourceFactor) - Math.max(0, sourceFactor - sources.size()));
        return isEstimated()
                ? new int[0]
                : IntStream.range(0, 1 << sources.size())
                        .filter(sourceSet -> Integer.bitCount(sourceSet) == copies)
                        .toArray();
    }

    static int quorumSize(int replicationFactor) {
        return replicationFactor / 2 + 1;
    }

    private static Collection<String> sourcesOf(Map<String, ? extends Collection<String>> reads, String target) {
        Collection<String> sources = reads.get(target);
        return sources == null ? List.of() : sources;
    }

    /**
     * Returns a mutable map from each new replica (target) to an empty set, which is to hold the old replicas that it
     * streams from.
     */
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
