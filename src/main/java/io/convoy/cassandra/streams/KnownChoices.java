package io.convoy.cassandra.streams;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the results of {@link SourceSelector} for the ranges of one ring. A result depends only on how a range's
 * replicas relate to each other, not on their identity, so the thousands of ranges of a large ring share few patterns.
 *
 * <p>A set of (target, source) pairs is encoded as bits, at index {@code target * sourceCount + source}.
 */
final class KnownChoices {

    private final Map<Pattern, Optional<BitSet>> known = new ConcurrentHashMap<>();

    private record Pattern(int sources, int targets, BitSet neighbours, BitSet available, BitSet done) {}

    /**
     * Returns the reads to make for a range, including {@code completedReads}. The result is empty if too many sources
     * are down.
     */
    Optional<BitSet> choose(QuorumCover cover, Map<String, String> racks, Set<String> available, BitSet done) {
        List<String> sources = cover.sources();
        BitSet neighbours = new BitSet();
        BitSet up = new BitSet();
        for (int source = 0; source < sources.size(); source++) {
            up.set(source, available.contains(sources.get(source)));
            for (int target = 0; target < cover.targets().size(); target++) {
                String rack = racks.get(cover.targets().get(target));
                neighbours.set(
                        target * sources.size() + source, rack != null && rack.equals(racks.get(sources.get(source))));
            }
        }
        Pattern pattern = new Pattern(sources.size(), cover.targets().size(), neighbours, up, (BitSet) done.clone());
        return known.computeIfAbsent(pattern, ignored -> new SourceChoice(cover, racks, available)
                .choose(byTarget(cover, done))
                .map(reads -> bits(cover, reads)));
    }

    private static Map<String, Set<String>> byTarget(QuorumCover cover, BitSet reads) {
        Map<String, Set<String>> byTarget = new HashMap<>();
        int sources = cover.sources().size();
        reads.stream().forEach(read -> byTarget.computeIfAbsent(
                        cover.targets().get(read / sources), ignored -> new HashSet<>())
                .add(cover.sources().get(read % sources)));
        return byTarget;
    }

    private static BitSet bits(QuorumCover cover, Map<String, Set<String>> reads) {
        BitSet bits = new BitSet();
        reads.forEach((target, sources) -> sources.forEach(source ->
                bits.set(cover.targets().indexOf(target) * cover.sources().size()
                        + cover.sources().indexOf(source))));
        return bits;
    }
}
