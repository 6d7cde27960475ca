package io.convoy.cassandra.streams;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Selects the source replicas from which each target replica reads one range. The selection is deterministic and uses
 * few streams.
 *
 * <ol>
 * <li>Completed reads are kept and are not repeated.
 * <li>Each target gets a default source that depends only on the ring: one in its own rack if possible, otherwise the
 * least used one. If that source is down, the target reads from a substitute.
 * <li>While the {@link QuorumCover} is not satisfied, the read that reduces its deficit most is added, preferably
 * within a rack.
 * <li>Added reads that turn out to be redundant are removed.
 * </ol>
 *
 * <p>The selection fails only if so many sources are down that they may be the only ones to hold some quorum write.
 */
final class SourceChoice {

    private final QuorumCover cover;
    private final Map<String, String> racks;
    private final Set<String> available;

    /**
     * Creates the selector for one range.
     *
     * @param racks the rack of every node, by address
     * @param liveSources the source nodes that are up
     */
    SourceChoice(QuorumCover cover, Map<String, String> racks, Set<String> available) {
        this.cover = cover;
        this.racks = racks;
        this.available = available;
    }

    /**
     * Returns the sources of each target, including {@code completedReads}. The result is empty if too many sources are
     * down.
     */
    Optional<Map<String, Set<String>>> choose(Map<String, Set<String>> done) {
        Map<String, Set<String>> reads = cover.noReads();
        done.forEach((target, sources) -> of(reads, target).addAll(sources));
        if (cover.holds(reads)) {
            return Optional.of(reads);
        }
        List<Read> added = new ArrayList<>();
        ownSources().forEach((target, source) -> add(new Read(target, source), reads, added));
        cover.targets().stream()
                .filter(target -> of(reads, target).isEmpty())
                .forEach(target -> substitute(target, reads).ifPresent(read -> add(read, reads, added)));
        if (cover.isEstimated() && !cover.holds(withAllThatAreUp(reads))) {
            return Optional.empty();
        }
        while (!cover.holds(reads)) {
            Optional<Read> best = cover.isEstimated() ? another(reads) : best(reads);
            if (best.isEmpty()) {
                return Optional.empty();
            }
            add(best.get(), reads, added);
        }
        leaveOutNeedless(reads, added);
        return Optional.of(reads);
    }

    /** Returns the source from which each target reads when all sources are up. */
    private Map<String, String> ownSources() {
        Map<String, String> own = new LinkedHashMap<>();
        Map<String, Integer> used = new HashMap<>();
        for (boolean sameRack : new boolean[] {true, false}) {
            for (String target : cover.targets()) {
                cover.sources().stream()
                        .filter(source -> !own.containsKey(target))
                        .filter(source -> !sameRack || (inOneRack(target, source) && !used.containsKey(source)))
                        .min(Comparator.comparingInt(source -> used.getOrDefault(source, 0)))
                        .ifPresent(source -> {
                            own.put(target, source);
                            used.merge(source, 1, Integer::sum);
                        });
            }
        }
        return own;
    }

    private Optional<Read> substitute(String target, Map<String, Set<String>> reads) {
        return cover.sources().stream()
                .filter(available::contains)
                .min(Comparator.<String>comparingInt(source -> inOneRack(target, source) ? 0 : 1)
                        .thenComparingLong(source -> readers(source, reads)))
                .map(source -> new Read(target, source));
    }

    private Optional<Read> best(Map<String, Set<String>> reads) {
        int deficit = cover.deficit(reads);
        return cover.targets().stream()
                .flatMap(target -> cover.sources().stream().map(source -> new Read(target, source)))
                .filter(read -> available.contains(read.source()))
                .filter(read -> !of(reads, read.target()).contains(read.source()))
                .filter(read -> deficitWith(read, reads) < deficit)
                .min(Comparator.<Read>comparingInt(read -> deficitWith(read, reads))
                        .thenComparingInt(read -> inOneRack(read.target(), read.source()) ? 0 : 1)
                        .thenComparingLong(read -> readers(read.source(), reads)));
    }

    /**
     * Gives one more source to the target that has the fewest. This is used when the deficit is only estimated, because
     * no single read may then reduce it.
     */
    private Optional<Read> another(Map<String, Set<String>> reads) {
        return cover.targets().stream()
                .filter(target -> !of(reads, target).containsAll(up()))
                .min(Comparator.comparingInt(target -> of(reads, target).size()))
                .flatMap(target -> up().stream()
                        .filter(source -> !of(reads, target).contains(source))
                        .min(Comparator.comparingLong(source -> readers(source, reads)))
                        .map(source -> new Read(target, source)));
    }

    private Map<String, Set<String>> withAllThatAreUp(Map<String, Set<String>> reads) {
        Map<String, Set<String>> all = cover.noReads();
        all.forEach((target, sources) -> {
            sources.addAll(of(reads, target));
            sources.addAll(up());
        });
        return all;
    }

    private List<String> up() {
        return cover.sources().stream().filter(available::contains).toList();
    }

    private int deficitWith(Read read, Map<String, Set<String>> reads) {
        of(reads, read.target()).add(read.source());
        int deficit = cover.deficit(reads);
        of(reads, read.target()).remove(read.source());
        return deficit;
    }

    private void leaveOutNeedless(Map<String, Set<String>> reads, List<Read> added) {
        for (int i = added.size() - 1; i >= 0; i--) {
            Read read = added.get(i);
            of(reads, read.target()).remove(read.source());
            if (!cover.holds(reads)) {
                of(reads, read.target()).add(read.source());
            }
        }
    }

    private void add(Read read, Map<String, Set<String>> reads, List<Read> added) {
        if (available.contains(read.source()) && of(reads, read.target()).add(read.source())) {
            added.add(read);
        }
    }

    private boolean inOneRack(String one, String other) {
        return racks.containsKey(one) && racks.get(one).equals(racks.get(other));
    }

    private static long readers(String source, Map<String, Set<String>> reads) {
        return reads.values().stream()
                .filter(sources -> sources.contains(source))
                .count();
    }

    private static Set<String> of(Map<String, Set<String>> reads, String target) {
        return reads.computeIfAbsent(target, ignored -> new LinkedHashSet<>());
    }

    private record Read(String target, String source) {}
}
