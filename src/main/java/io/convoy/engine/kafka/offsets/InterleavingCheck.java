package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.model.LogRange;
import io.convoy.engine.kafka.model.RecordDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Looks for the destination's own records just before a translated offset. A group that starts there would skip them. {@link OwnRecordScanner}
 * does not replace this: it misses records from before its first scan, and in a busy partition it knows only that one precedes the end.
 */
final class InterleavingCheck implements LogComparison {
    private static final int OFFSETS = 1_000;

    private final LogPosition position;
    private final long translated;
    private Optional<Boolean> isInterleaved = Optional.empty();

    InterleavingCheck(LogPosition position, TranslatedOffset translated) {
        this.position = position;
        this.translated = translated.offset();
    }

    LogPosition position() {
        return position;
    }

    boolean isInterleaved() {
        return isInterleaved.orElseThrow();
    }

    @Override
    public boolean isFinished() {
        return isInterleaved.isPresent();
    }

    @Override
    public LogRange fromRange() {
        return position.partition().from().range(position.offset() - OFFSETS, position.offset());
    }

    @Override
    public LogRange toRange() {
        return position.partition().to().range(translated - OFFSETS, translated);
    }

    @Override
    public void compare(List<RecordDigest> from, List<RecordDigest> to) {
        ToLongFunction<RecordDigest> identity = position.partition().chooseIdentity(from, to);
        isInterleaved = Optional.of((fromRange().from() == 0 && to.size() > from.size())
                || IntStream.rangeClosed(1, Math.min(from.size(), to.size()))
                        .anyMatch(distance -> identity.applyAsLong(from.get(from.size() - distance))
                                != identity.applyAsLong(to.get(to.size() - distance))));
    }
}
