package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The alternation of streams and schema changes. In a gap nothing streams, and jobs get permits. Each step under a run's
 * schema freeze has its own cycle. Repairs outside that freeze set no guardrails, and refuse permits only while they renew a
 * lease.
 *
 * @param since when the freeze or the gap began
 * @param until for a freeze, when the next gap is due; for a gap, its earliest end
 * @param fraction the share of the data that had been copied when the gap began, if it is known
 * @param leasedUntil for repairs outside a schema freeze, when their lease ends or has ended
 */
public record FreezeCycle(
        Phase phase, Instant since, Instant until, OptionalDouble fraction, Optional<Instant> leasedUntil) {

    /** The name of the cycle that all repairs of a run share outside its schema freeze. */
    public static final StepId REPAIRS = new StepId("repairs");

    /** The name of the cycle of the repair after a run. */
    public static final StepId AFTERCARE = new StepId("aftercare");

    /** The time in which a repair command normally ends, with its streams. */
    public static final Duration LEASE_TIME = Duration.ofMinutes(15);

    private static final NoteKey<FreezeCycle> KEY = new NoteKey<>("freeze-cycle", FreezeCycle.class);

    /** How long a job that knows the time of a gap has to ask for its permit, at least. */
    private static final Duration SHORTEST_GAP = Duration.ofSeconds(15);

    /** The longest gap that Convoy plans. Waiting jobs can extend it. */
    private static final Duration LONGEST_GAP = Duration.ofMinutes(15);

    /** The time for the last streams to end and for the nodes' guardrails to be restored, at least. */
    private static final Duration SHORTEST_WIND_DOWN = Duration.ofSeconds(5);

    /** The wind-down and the gap each take the longest freeze divided by this number, within the bounds above. */
    private static final int IDLE_DIVISOR = 40;

    /** Whether data may be streamed. */
    public enum Phase {
        /** The schema is frozen, and data may be streamed. */
        FROZEN,
        GAP,
        /** The gap is over, but the freeze is not in effect again yet. */
        FREEZING
    }

    public FreezeCycle(Phase phase, Instant since, Instant until, OptionalDouble fraction) {
        this(phase, since, until, fraction, Optional.empty());
    }

    public static Optional<FreezeCycle> find(RunNotes notes, StepId step) {
        return notes.find(keyOf(step));
    }

    public void saveTo(RunNotes notes, StepId step) {
        notes.put(keyOf(step), this);
    }

    /**
     * Begins a freeze. Its time counts from the first refusal of a permit, but the copy gets half of it even if open
     * permits have used up more.
     *
     * <p>A freeze and its gap together take the longest freeze. A cron job whose return has ended one gap therefore comes
     * back within the next, instead of just missing it and keeping it open for another quarter of an hour.
     */
    public static FreezeCycle beginFreeze(Instant requestedAt, Duration longestFreeze, Instant now) {
        return new FreezeCycle(
                Phase.FROZEN,
                now,
                max(
                        requestedAt.plus(longestFreeze).minus(timeReservedForGap(longestFreeze)),
                        now.plus(longestFreeze.dividedBy(2))),
                OptionalDouble.empty());
    }

    /** Begins the gap of a run that is not being polled. It ends soon after the run continues. */
    public static FreezeCycle beginIdleGap(Instant now) {
        return new FreezeCycle(Phase.GAP, now, now.plus(SHORTEST_GAP), OptionalDouble.empty());
    }

    /**
     * Begins the gap after this freeze. It includes the time that jobs were told, even if the streams have ended
     * before.
     */
    public FreezeCycle beginGap(Duration longestFreeze, OptionalDouble copied, Instant now) {
        return new FreezeCycle(Phase.GAP, now, max(now, until).plus(gapOf(longestFreeze)), copied);
    }

    /** Stops the granting of permits. The freeze begins when the open ones have ended. */
    public static FreezeCycle requestFreeze(OptionalDouble copied, Instant now) {
        return new FreezeCycle(Phase.FREEZING, now, now, copied);
    }

    /** Lets the streams continue for about a tenth of the longest freeze, because the gap cannot begin. */
    public FreezeCycle postponeGap(Duration longestFreeze, Instant now) {
        return withUntil(now.plus(windDownOf(longestFreeze).multipliedBy(5)));
    }

    /** Returns whether the gap has been postponed beyond the longest freeze. */
    public boolean isPostponed(Duration longestFreeze) {
        return Duration.between(since, until).compareTo(longestFreeze) > 0;
    }

    public FreezeCycle withUntil(Instant end) {
        return new FreezeCycle(phase, since, end, fraction, leasedUntil);
    }

    public FreezeCycle withLeaseUntil(Instant end) {
        return new FreezeCycle(phase, since, until, fraction, Optional.of(end));
    }

    public boolean isLeasedAt(Instant time) {
        return leasedUntil.filter(time::isBefore).isPresent();
    }

    /** Returns whether the repairs have rested for so long that the next one begins a new cycle. */
    public boolean isOver(Duration longestFreeze, Instant now) {
        return !now.isBefore(until) && !isLeasedAt(now.minus(gapOf(longestFreeze)));
    }

    /** Returns how long a call that starts now should take at most. It is zero when no call may start. */
    public Duration findCallTime(Duration longestFreeze, Instant now) {
        Duration remaining = Duration.between(now, until);
        if (phase != Phase.FROZEN || remaining.compareTo(windDownOf(longestFreeze)) <= 0) {
            return Duration.ZERO;
        }
        // A call cannot be cancelled, so each one leaves room for running at half of its expected rate.
        return min(remaining.dividedBy(2), longestFreeze.dividedBy(4));
    }

    /** Returns whether a repair command that starts now may outlast this freeze. A postponed gap holds no command back. */
    public boolean isTooLateForRepair(Duration longestFreeze, Instant now) {
        Duration length = Duration.between(since, until);
        return !isPostponed(longestFreeze)
                && now.plus(min(LEASE_TIME, length.dividedBy(2))).isAfter(until);
    }

    /** Returns the duration of a copy together with its gaps, provided that no job extends them. */
    public static Duration addGaps(Duration copyTime, Duration longestFreeze) {
        Duration windDown = windDownOf(longestFreeze);
        return copyTime.plus(windDown.plus(gapOf(longestFreeze))
                .multipliedBy(
                        copyTime.dividedBy(longestFreeze.minus(windDown).minus(timeReservedForGap(longestFreeze)))));
    }

    private static Duration gapOf(Duration longestFreeze) {
        return max(SHORTEST_GAP, timeReservedForGap(longestFreeze));
    }

    private static Duration timeReservedForGap(Duration longestFreeze) {
        return min(LONGEST_GAP, longestFreeze.dividedBy(IDLE_DIVISOR));
    }

    private static Duration windDownOf(Duration longestFreeze) {
        return max(SHORTEST_WIND_DOWN, longestFreeze.dividedBy(IDLE_DIVISOR));
    }

    private static <T extends Comparable<T>> T max(T first, T second) {
        return first.compareTo(second) >= 0 ? first : second;
    }

    private static Duration min(Duration first, Duration second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    public static NoteKey<FreezeCycle> keyOf(StepId step) {
        return KEY.child(step);
    }
}
