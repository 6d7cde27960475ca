package io.convoy.migration.execution.notes;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Plurals;
import io.convoy.common.base.StepId;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * How fast a run has copied its data: by the minute for the last hour of copying, and in longer periods before that. The
 * rate is the decrease of what a step has left to copy, so writes that add to that backlog lower it.
 *
 * @param step the step that last reported its backlog
 * @param unit what that step counts
 */
public record CopyHistory(String step, CopyUnit unit, long backlog, Instant at, List<CopyPeriod> periods)
        implements ImmutableNote {

    private static final NoteKey<CopyHistory> KEY = new NoteKey<>("copy-history", CopyHistory.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final int RECENT_PERIODS = 60;
    /** A run's notes are read in every poll, so the history must stay small. */
    private static final int MAX_PERIODS = 150;

    /** MirrorMaker's backlog is known only in records. */
    public enum CopyUnit {
        BYTES,
        RECORDS
    }

    /** The amount that was copied in a period. */
    public record CopyPeriod(Instant from, Instant until, long amount) {
        public double perSecond() {
            return (double) amount / Math.max(1, Duration.between(from, until).toSeconds());
        }
    }

    public CopyHistory {
        periods = List.copyOf(periods);
    }

    public static Optional<CopyHistory> find(RunNotes notes) {
        return notes.find(KEY);
    }

    /** Records what a step has left to copy. A handler may call this in every poll. */
    public static void recordBacklog(RunNotes notes, StepId step, CopyUnit unit, long backlog, Instant now) {
        Instant second = now.truncatedTo(ChronoUnit.SECONDS);
        Optional<CopyHistory> stored = find(notes).filter(history -> history.unit == unit);
        List<CopyPeriod> periods =
                new ArrayList<>(stored.map(CopyHistory::periods).orElse(List.of()));
        if (stored.isPresent() && stored.get().step.equals(step.value())) {
            if (second.isBefore(stored.get().at.plus(INTERVAL))) {
                return;
            }
            periods.add(new CopyPeriod(stored.get().at, second, Math.max(0, stored.get().backlog - backlog)));
        }
        if (periods.size() > MAX_PERIODS) {
            mergeShortestPair(periods);
        }
        notes.put(KEY, new CopyHistory(step.value(), unit, backlog, second, periods));
    }

    private static void mergeShortestPair(List<CopyPeriod> periods) {
        int index = IntStream.range(0, periods.size() - RECENT_PERIODS - 1)
                .boxed()
                .min(Comparator.comparing(
                        first -> Duration.between(periods.get(first).from, periods.get(first + 1).until)))
                .orElseThrow();
        CopyPeriod later = periods.remove(index + 1);
        CopyPeriod earlier = periods.get(index);
        periods.set(index, new CopyPeriod(earlier.from, later.until, earlier.amount + later.amount));
    }

    public String formatRate(double perSecond) {
        return (unit == CopyUnit.BYTES
                        ? new ByteSize(Math.round(perSecond)).toString()
                        : Plurals.format(Math.round(perSecond), "record"))
                + "/s";
    }
}
