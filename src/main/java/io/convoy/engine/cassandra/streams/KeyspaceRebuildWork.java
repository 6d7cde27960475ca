package io.convoy.engine.cassandra.streams;

import io.convoy.engine.cassandra.model.OwnedRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Computes what each new node still has to stream of one keyspace. The unit is a read: one token range streamed from
 * one source node.
 *
 * <p>The default reads are those planned for the case that all sources are up. The remaining work is normally the
 * default reads minus the completed ones. A range's sources are chosen again only if one of its default sources is
 * down, or if it was earlier streamed from a non-default source.
 *
 * <p>A <em>target</em> is the address of a new node, and the <em>ledger</em> records the completed reads. A range is
 * <em>uncovered</em> if its live sources might lack a write that reached a quorum. An uncovered range cannot be
 * streamed now.
 */
final class KeyspaceRebuildWork {

    private final KeyspaceToRebuild keyspaceToRebuild;
    private final Set<String> liveSources;
    private final Map<String, RangeReadSet> completedByTarget;
    private final Map<String, RangeReadSet> remainingByTarget = new HashMap<>();
    private final List<RebuildPlan.UncoveredRange> uncoveredRanges = new ArrayList<>();

    /** The ranges for which other sources were chosen, with the inputs and the result by target. */
    record Reassignment(
            BitSet ranges,
            Set<String> liveSources,
            Map<String, RangeReadSet> completed,
            Map<String, RangeReadSet> remaining) {}

    KeyspaceRebuildWork(KeyspaceToRebuild keyspaceToRebuild, StreamedRanges ledger, Set<String> liveSources) {
        this.keyspaceToRebuild = keyspaceToRebuild;
        this.liveSources = liveSources;
        this.completedByTarget = ledger.readsByTarget(keyspaceToRebuild.keyspace());
        Set<String> downSources = new HashSet<>(
                keyspaceToRebuild.defaultAssignment().rebuildNodes().sources());
        downSources.removeAll(liveSources);
        BitSet rangesToReassign = (BitSet)
                keyspaceToRebuild.defaultAssignment().unreadableRanges().clone();
        for (String target :
                keyspaceToRebuild.defaultAssignment().rebuildNodes().targets()) {
            RangeReadSet remaining = remainingDefaultReads(target);
            remainingByTarget.put(target, remaining);
            completedReads(target).ifPresent(completed -> rangesToReassign.or(completed.substituteRanges()));
            if (!downSources.isEmpty()) {
                rangesToReassign.or(remaining.defaultRangesFrom(downSources));
            }
        }
        if (!rangesToReassign.isEmpty()) {
            remainingByTarget.replaceAll((target, reads) -> reads.copy());
            reassignRanges(rangesToReassign);
        }
    }

    /** A rolling restart leaves thousands of such ranges, so a poll keeps each earlier choice whose inputs are unchanged. */
    private void reassignRanges(BitSet ranges) {
        DefaultSourceAssignment assignment = keyspaceToRebuild.defaultAssignment();
        Map<String, RangeReadSet> completed = new HashMap<>();
        remainingByTarget
                .keySet()
                .forEach(target -> completed.put(
                        target,
                        completedReads(target)
                                .map(RangeReadSet::copy)
                                .orElseGet(() -> new RangeReadSet(assignment.readsOf(target)))));
        BitSet unchanged = new BitSet();
        Reassignment previous = assignment.reassignments().get(keyspaceToRebuild.keyspace());
        if (previous != null) {
            unchanged.or(previous.ranges());
            assignment.rebuildNodes().sources().stream()
                    .filter(source -> previous.liveSources().contains(source) != liveSources.contains(source))
                    .forEach(source -> unchanged.andNot(assignment.rangesOn(source)));
            previous.completed()
                    .forEach((target, reads) ->
                            unchanged.andNot(reads.findDifferingRanges(Objects.requireNonNull(completed.get(target)))));
            previous.remaining()
                    .forEach((target, reads) -> remainingReads(target).adoptRanges(unchanged, reads));
        }
        ranges.stream().filter(range -> !unchanged.get(range)).forEach(this::reassignRange);
        BitSet covered = (BitSet) ranges.clone();
        uncoveredRanges.forEach(uncovered -> covered.clear(assignment.indexOf(uncovered.range())));
        assignment
                .reassignments()
                .put(
                        keyspaceToRebuild.keyspace(),
                        new Reassignment(covered, Set.copyOf(liveSources), completed, Map.copyOf(remainingByTarget)));
    }

    private RangeReadSet remainingDefaultReads(String target) {
        RangeReadSet defaultReads = keyspaceToRebuild.defaultAssignment().fullReadSetOf(target);
        return completedReads(target).map(defaultReads::without).orElse(defaultReads);
    }

    /**
     * Chooses again which live source nodes stream one range to the new nodes. If too few sources are up, the range is
     * recorded as uncovered.
     *
     * <p>A read is a pair of a new replica (target) and an old replica (source). In the bit sets, its index is {@code
     * target * sourceCount + source}, where both numbers are positions in the {@code QuorumCover}'s lists of replicas.
     *
     * @param range the index of the range in the ring
     */
    private void reassignRange(int range) {
        OwnedRange ownedRange = keyspaceToRebuild.defaultAssignment().ranges().get(range);
        QuorumCover cover = keyspaceToRebuild.defaultAssignment().coverOf(range);
        int sourceCount = cover.sources().size();
        BitSet completed = new BitSet();
        for (int read = 0; read < sourceCount * cover.targets().size(); read++) {
            String source = cover.sources().get(read % sourceCount);
            completed.set(
                    read,
                    completedReads(cover.targets().get(read / sourceCount))
                            .filter(reads -> reads.containsRead(range, source))
                            .isPresent());
        }
        cover.targets().forEach(target -> remainingReads(target).clearDefaultReads(range));
        Optional<BitSet> chosenReads = keyspaceToRebuild.defaultAssignment().selectReads(cover, liveSources, completed);
        if (chosenReads.isEmpty()) {
            uncoveredRanges.add(new RebuildPlan.UncoveredRange(
                    keyspaceToRebuild.keyspace(), ownedRange.range(), listDownSources(cover)));
            return;
        }
        BitSet missingReads = (BitSet) chosenReads.get().clone();
        missingReads.andNot(completed);
        missingReads.stream().forEach(read -> remainingReads(cover.targets().get(read / sourceCount))
                .addRead(range, cover.sources().get(read % sourceCount)));
    }

    private List<String> listDownSources(QuorumCover cover) {
        return cover.sources().stream()
                .filter(source -> !liveSources.contains(source))
                .sorted()
                .toList();
    }

    KeyspaceToRebuild keyspaceToRebuild() {
        return keyspaceToRebuild;
    }

    /**
     * Returns the (token range, source node) pairs that a new node still has to stream. The caller must not modify the
     * result.
     */
    RangeReadSet remainingReads(String target) {
        return remainingByTarget.computeIfAbsent(target, keyspaceToRebuild.defaultAssignment()::fullReadSetOf);
    }

    List<String> incompleteTargets() {
        return remainingByTarget.entrySet().stream()
                .filter(target -> !target.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    Optional<RangeReadSet> completedReads(String target) {
        return Optional.ofNullable(completedByTarget.get(target));
    }

    /** Returns how many (token range, source node) pairs a new node has finished streaming. */
    int countCompletedReads(String target) {
        return completedReads(target).map(RangeReadSet::count).orElse(0);
    }

    List<RebuildPlan.UncoveredRange> uncoveredRanges() {
        return uncoveredRanges;
    }
}
