package io.convoy.engine.cassandra.streams;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A replica that pulls some ranges, and the replica of another datacenter from which it pulls them. */
public record PullPair(String target, String source, List<TokenRange> ranges) {

    /**
     * Pairs the replicas as the rebuild does. What a pair has copied is therefore equal, and is not streamed again.
     *
     * @param usableSources the sources without those whose loss an operator has accepted
     * @return empty if they may not have every write that reached a quorum
     */
    public static Optional<List<PullPair>> assign(
            ReplicaRing ring, RebuildNodes nodes, Set<String> usableSources, boolean usesAllSources) {
        SourceSelectionCache selections = new SourceSelectionCache();
        Map<String, PullPair> pairs = new TreeMap<>();
        for (OwnedRange owned : ring.ranges()) {
            QuorumCover cover = ring.createQuorumCover(owned, nodes);
            BitSet reads = selections
                    .selectReads(cover, nodes.racks(), usableSources, new BitSet())
                    .orElseGet(BitSet::new);
            if (reads.isEmpty()) {
                return Optional.empty();
            }
            IntStream.range(0, cover.targets().size() * cover.sources().size())
                    .filter(read -> usesAllSources
                            ? usableSources.contains(
                                    cover.sources().get(read % cover.sources().size()))
                            : reads.get(read))
                    .forEach(read -> {
                        String target =
                                cover.targets().get(read / cover.sources().size());
                        String source =
                                cover.sources().get(read % cover.sources().size());
                        pairs.computeIfAbsent(
                                        target + " " + source, key -> new PullPair(target, source, new ArrayList<>()))
                                .ranges
                                .add(owned.range());
                    });
        }
        return Optional.of(List.copyOf(pairs.values()));
    }
}
