package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * The part of the {@link HintHistory} that the comparisons of a keyspace have dealt with since its baseline.
 *
 * @param lossesUpTo the start of the last comparison, which covered the counted losses until then
 * @param transactionsUpTo the start of the last one that also covered uncounted losses in tables with transactions
 */
public record ComparisonCheckpoint(Instant lossesUpTo, Instant transactionsUpTo) {

    private static final NoteKey<ComparisonCheckpoint> KEY =
            new NoteKey<>("comparison-checkpoint", ComparisonCheckpoint.class);

    /** Returns the checkpoint that holds for all the keyspaces. It is never older than their baseline. */
    public static ComparisonCheckpoint findOldest(
            RunNotes notes, WriteFlow flow, List<String> keyspaces, HintLossSnapshot baseline) {
        List<ComparisonCheckpoint> stored =
                keyspaces.stream().map(keyspace -> load(notes, flow, keyspace)).toList();
        Function<Function<ComparisonCheckpoint, Instant>, Instant> oldest = component -> stored.stream()
                .map(component)
                .min(Comparator.naturalOrder())
                .filter(baseline.at()::isBefore)
                .orElse(baseline.at());
        return new ComparisonCheckpoint(
                oldest.apply(ComparisonCheckpoint::lossesUpTo), oldest.apply(ComparisonCheckpoint::transactionsUpTo));
    }

    public static void advance(
            RunNotes notes, WriteFlow flow, String keyspace, Instant start, boolean coversTransactions) {
        notes.put(
                noteKey(flow, keyspace),
                new ComparisonCheckpoint(
                        start, coversTransactions ? start : load(notes, flow, keyspace).transactionsUpTo));
    }

    private static ComparisonCheckpoint load(RunNotes notes, WriteFlow flow, String keyspace) {
        return notes.find(noteKey(flow, keyspace)).orElse(new ComparisonCheckpoint(Instant.EPOCH, Instant.EPOCH));
    }

    private static NoteKey<ComparisonCheckpoint> noteKey(WriteFlow flow, String keyspace) {
        return KEY.child(flow.origin(), flow.destination(), keyspace);
    }
}
