package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.TunedFreeze;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * Splits token ranges that would stream for too long to fit between two gaps in the freeze, because a call cannot be
 * cancelled. With few tokens and one large keyspace, a range takes hours.
 *
 * @param sectors no piece is wider than the ring divided by this number; 1 leaves all ranges whole
 */
record RangeSplit(int sectors) {

    private static final NoteKey<RangeSplit> KEY = new NoteKey<>("rebuild/split", RangeSplit.class);

    static final RangeSplit NONE = new RangeSplit(1);

    /** A source sends this many pieces in one freeze. It sends several at once, and they must end in the wind-down. */
    private static final int PIECES_PER_FREEZE = 100;

    private static final long MIN_PIECE_BYTES = 1L << 30;
    private static final int MAX_SECTORS = 16_384;

    /** Chooses the split once for each step, so that all instances number the pieces alike. */
    static RangeSplit findOrChoose(RebuildDatacenter step, StepContext context, DoubleSupplier largestKeyspaceBytes) {
        if (step.longestFreeze().isEmpty()) {
            return NONE;
        }
        NoteKey<RangeSplit> key = KEY.child(context.step());
        return context.notes().find(key).orElseGet(() -> {
            long rate = step.bytesPerSecond()
                    .orElse(WorkRates.DEFAULT.streamingRate().bytes());
            long pieceBytes = Math.max(
                    MIN_PIECE_BYTES,
                    rate
                            / PIECES_PER_FREEZE
                            * TunedFreeze.findIn(context.notes())
                                    .orElse(step.longestFreeze().get())
                                    .toSeconds());
            RangeSplit split =
                    new RangeSplit((int) Math.min(MAX_SECTORS, 1 + largestKeyspaceBytes.getAsDouble() / pieceBytes));
            context.notes().put(key, split);
            return split;
        });
    }

    /** Splits the ranges of Murmur3Partitioner. */
    List<OwnedRange> apply(List<OwnedRange> ranges) {
        return sectors == 1
                ? ranges
                : ranges.stream()
                        .flatMap(owned ->
                                owned
                                        .range()
                                        .split((long) Math.ceil(owned.range().fractionOfRing() * sectors))
                                        .stream()
                                        .map(piece -> new OwnedRange(piece, owned.replicas())))
                        .toList();
    }
}
