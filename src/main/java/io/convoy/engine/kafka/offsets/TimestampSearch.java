package io.convoy.engine.kafka.offsets;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.model.LogBounds;
import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Looks for the records around a position in the other log. It starts at the same distance from the end, and is steered
 * by the timestamps that it finds, so its cost hardly depends on the lag. Kafka's own lookup by time is of no use here:
 * it stops at MirrorMaker's transaction markers, which have the time of the copy.
 *
 * <p>The logs are aligned where the timestamp changes, which also tells identical records apart. The search finds the
 * exact offset or gives up.
 */
final class TimestampSearch implements LogComparison {
    private static final int FIRST_RADIUS = 32;
    private static final int MAX_RADIUS = 2_048;
    private static final int GROWTH = 8;

    private final LogPosition position;
    private final MirroredPartition partition;

    /** On the way back, the search ends before the uncopied records, among which a {@link TwinCheck} could not see a retried batch. */
    private final long end;

    private long radius = FIRST_RADIUS;
    private long stride = 2 * FIRST_RADIUS;
    private long estimate;
    private long lowest;
    private long highest;
    private Optional<TranslatedOffset> result = Optional.empty();

    /** Two consecutive records with different timestamps. */
    private record Boundary(long before, long after) {}

    TimestampSearch(LogPosition position) {
        this.position = position;
        this.partition = position.partition();
        LogBounds bounds = partition.to().bounds();
        OffsetPair ends = partition.ends();
        this.estimate = bounds.clamp(ends.to() - Math.max(0, ends.from() - position.offset()));
        this.lowest = bounds.start();
        this.end = partition.isForward() ? bounds.stable() : bounds.clamp(partition.copied());
        this.highest = end;
    }

    LogPosition position() {
        return position;
    }

    Optional<TranslatedOffset> result() {
        return result;
    }

    @Override
    public boolean isFinished() {
        return result.isPresent() || radius > MAX_RADIUS;
    }

    @Override
    public LogRange fromRange() {
        return partition.from().range(position.offset() - radius, position.offset() + radius);
    }

    @Override
    public LogRange toRange() {
        return partition.to().range(estimate - 2 * radius, Math.min(end, estimate + 2 * radius));
    }

    @Override
    public void compare(List<RecordDigest> from, List<RecordDigest> to) {
        if (!from.isEmpty() && !to.isEmpty()) {
            result = align(from, to);
            if (result.isPresent() || moveEstimate(summarizeTimes(from), summarizeTimes(to))) {
                return;
            }
        }
        radius *= GROWTH;
    }

    /** Moves with growing strides, and bisects after it has overshot. Returns false if there is nowhere to move. */
    private boolean moveEstimate(LongSummaryStatistics wanted, LongSummaryStatistics found) {
        LogRange searched = toRange();
        if (found.getMin() > wanted.getMax() && searched.from() > lowest) {
            highest = searched.from();
            estimate = Math.max(highest - stride, (lowest + highest) / 2);
        } else if (found.getMax() < wanted.getMin() && searched.to() < highest) {
            lowest = searched.to();
            estimate = Math.min(lowest + stride, (lowest + highest) / 2);
        } else {
            return false;
        }
        stride = Math.min(stride * GROWTH, highest - lowest);
        return true;
    }

    private static LongSummaryStatistics summarizeTimes(List<RecordDigest> records) {
        return records.stream().mapToLong(RecordDigest::timestamp).summaryStatistics();
    }

    private Optional<TranslatedOffset> align(List<RecordDigest> from, List<RecordDigest> to) {
        int next = (int) from.stream()
                .filter(record -> record.offset() < position.offset())
                .count();
        Map<Boundary, Integer> toBoundaries = indexBoundaries(to, toRange());
        return indexBoundaries(from, fromRange()).entrySet().stream()
                .filter(boundary -> toBoundaries.containsKey(boundary.getKey()))
                .min(Comparator.comparingInt(boundary -> Math.abs(boundary.getValue() - next)))
                .flatMap(boundary -> {
                    int shift = requireNonNull(toBoundaries.get(boundary.getKey())) - boundary.getValue();
                    return isAligned(from, to, boundary.getValue(), next, shift)
                            ? Optional.of(TranslatedOffset.exact(
                                    next == 0
                                            ? to.get(shift).offset()
                                            : to.get(next - 1 + shift).offset() + 1))
                            : Optional.empty();
                });
    }

    /** Returns whether both logs have the same records from the boundary to the position. */
    private boolean isAligned(List<RecordDigest> from, List<RecordDigest> to, int boundary, int next, int shift) {
        int pivot = Math.max(0, next - 1);
        int last = Math.max(boundary, pivot);
        if (partition.isCompacted()) {
            // The other log may still have records that compaction has removed from this one, also identical ones.
            RecordDigest record = from.get(pivot);
            if (next == 0 || !isUnique(record, from) || !isUnique(record, to)) {
                return false;
            }
            last = record.offset() + 1 == position.offset() ? last : Math.max(last, Math.min(next, from.size() - 1));
            if (next == from.size() && record.offset() + 1 < position.offset() && next + shift < to.size()) {
                return false;
            }
        }
        int first = Math.min(boundary, pivot);
        return first + shift >= 0
                && last + shift < to.size()
                && IntStream.rangeClosed(first, last)
                        .allMatch(index -> from.get(index).timedContent()
                                == to.get(index + shift).timedContent());
    }

    private static boolean isUnique(RecordDigest record, List<RecordDigest> records) {
        return records.stream()
                        .filter(other -> other.timedContent() == record.timedContent())
                        .count()
                == 1;
    }

    /**
     * Returns the index of the record after each boundary. The first record of a complete log counts too.
     * If a boundary occurs twice, timestamps recur and prove nothing, so the result is empty.
     */
    private static Map<Boundary, Integer> indexBoundaries(List<RecordDigest> records, LogRange range) {
        Map<Boundary, Integer> boundaries = new HashMap<>();
        if (range.from() == 0) {
            boundaries.put(new Boundary(0, records.get(0).timedContent()), 0);
        }
        for (int index = 1; index < records.size(); index++) {
            RecordDigest before = records.get(index - 1);
            RecordDigest after = records.get(index);
            if (before.timestamp() != after.timestamp()
                    && boundaries.put(new Boundary(before.timedContent(), after.timedContent()), index) != null) {
                return Map.of();
            }
        }
        return boundaries;
    }
}
