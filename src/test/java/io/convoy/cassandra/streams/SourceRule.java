package io.convoy.cassandra.streams;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The rules for choosing the source replicas from which the target replicas of one range read. A choice is a bit set
 * with one bit for each pair, ordered by target and then by source.
 */
enum SourceRule {
    CONVOY {
        @Override
        BitSet reads(QuorumCover cover, DefaultSourceAssignment usual) {
            return usual.selectReads(cover, usual.rebuildNodes().sources(), new BitSet()).orElseGet(BitSet::new);
        }
    },
    /**
     * Reads from the nearest replica, as {@code nodetool rebuild} does: one in a rack of the same name, or else the
     * first.
     */
    PLAIN {
        @Override
        BitSet reads(QuorumCover cover, DefaultSourceAssignment usual) {
            Map<String, String> racks = usual.rebuildNodes().racks();
            return each(cover, target -> IntStream.range(0, cover.sources().size())
                    .filter(source -> String.valueOf(racks.get(cover.sources().get(source)))
                            .equals(racks.get(cover.targets().get(target))))
                    .findFirst()
                    .orElse(0));
        }
    },
    /** Reads from the source replica at the same position in ring order. */
    POSITION {
        @Override
        BitSet reads(QuorumCover cover, DefaultSourceAssignment usual) {
            return each(cover, target -> target % cover.sources().size());
        }
    };

    private static final Map<List<Object>, Double> FOUND = new HashMap<>();

    abstract BitSet reads(QuorumCover cover, DefaultSourceAssignment usual);

    private static BitSet each(QuorumCover cover, java.util.function.IntUnaryOperator source) {
        BitSet reads = new BitSet();
        IntStream.range(0, cover.targets().size())
                .forEach(target -> reads.set(target * cover.sources().size() + source.applyAsInt(target)));
        return reads;
    }

    /**
     * Returns the share of all pairs of a source write quorum and a target read quorum in which the read finds the
     * write.
     */
    static double found(QuorumCover cover, BitSet reads) {
        return FOUND.computeIfAbsent(
                List.of(cover.sources().size(), cover.targets().size(), reads), ignored -> count(cover, reads));
    }

    private static double count(QuorumCover cover, BitSet reads) {
        int sources = cover.sources().size();
        int targets = cover.targets().size();
        int pairs = 0;
        int found = 0;
        for (int written : quorums(sources)) {
            for (int read : quorums(targets)) {
                pairs++;
                found += reads.stream()
                                .anyMatch(one -> ((written >> (one % sources)) & (read >> (one / sources)) & 1) == 1)
                        ? 1
                        : 0;
            }
        }
        return (double) found / pairs;
    }

    private static int[] quorums(int replicas) {
        return IntStream.range(0, 1 << replicas)
                .filter(set -> Integer.bitCount(set) == QuorumCover.quorumSize(replicas))
                .toArray();
    }
}
