package io.convoy.migration.execution.run;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Counts a step's failures since it last made progress. There are two kinds:
 *
 * <ol>
 * <li>A failed poll, such as one that could not reach the cluster, says nothing about the operation, which continues
 * there. Failed polls are counted until one succeeds.
 * <li>A failed attempt means that the operation itself failed. The count restarts when the step has progressed: when
 * its completed fraction is higher than at any earlier failure or, if progress is not measured, when the state that its
 * handler stores between polls has changed.
 * </ol>
 *
 * @param looks the number of consecutive failed polls
 * @param attempts the number of consecutive attempts that failed without progress in between
 * @param furthest the highest completed fraction at which an attempt has failed
 * @param memory the digest of the handler's stored state when the last attempt failed
 * @param begun when the first failed attempt started
 * @param suspended whether the last successful poll found a wait without a time limit
 * @param failingSince when the first of the consecutive polls failed
 * @param needsAttention whether an operator has been called because the step is overdue or its polls keep failing
 */
public record FailureCounters(
        int looks,
        int attempts,
        OptionalDouble furthest,
        String memory,
        Optional<Instant> begun,
        boolean suspended,
        Optional<Instant> failingSince,
        boolean needsAttention) {

    public static final FailureCounters NONE =
            new FailureCounters(0, 0, OptionalDouble.empty(), "", Optional.empty(), false, Optional.empty(), false);

    public FailureCounters withFailedPoll(Instant now) {
        return new FailureCounters(
                looks + 1,
                attempts,
                furthest,
                memory,
                begun,
                suspended,
                failingSince.or(() -> Optional.of(now)),
                needsAttention);
    }

    public FailureCounters withAttention(boolean isNeeded) {
        return new FailureCounters(looks, attempts, furthest, memory, begun, suspended, failingSince, isNeeded);
    }

    FailureCounters withTimeLimitStart(Instant start) {
        return new FailureCounters(
                looks, attempts, furthest, memory, Optional.of(start), suspended, failingSince, needsAttention);
    }

    /** Returns a copy whose time limit is suspended. The runner calls {@link #resumeClock} when the step's wait has ended. */
    public FailureCounters suspendClock(Instant now) {
        return new FailureCounters(
                looks, attempts, OptionalDouble.empty(), memory, Optional.of(now), true, Optional.empty(), false);
    }

    /** Returns a copy in which a suspended time limit is counted from now. */
    public FailureCounters resumeClock(Instant now) {
        return suspended ? restartClock(now) : this;
    }

    /** Returns a copy in which the step's time limit is counted from now. */
    public FailureCounters restartClock(Instant now) {
        return new FailureCounters(
                looks, attempts, OptionalDouble.empty(), memory, Optional.of(now), false, Optional.empty(), false);
    }

    /**
     * Returns the counters with which an operator's retry begins. A step that has measured its progress must do so again,
     * because its stored state may change in every poll, and would then earn it endless attempts.
     */
    public FailureCounters resetForRetry() {
        return furthest.isEmpty()
                ? NONE
                : new FailureCounters(0, 0, OptionalDouble.of(0), "", Optional.empty(), false, Optional.empty(), false);
    }

    FailureCounters withSuccessfulPoll() {
        return new FailureCounters(0, attempts, furthest, memory, begun, suspended, Optional.empty(), needsAttention);
    }

    public FailureCounters withFailedAttempt(OptionalDouble fraction, String memoryDigest, Instant attemptStart) {
        return new FailureCounters(
                0,
                hasProgressed(fraction, memoryDigest) ? 1 : attempts + 1,
                exceedsFurthest(fraction) ? fraction : furthest,
                memoryDigest,
                Optional.of(begun.orElse(attemptStart)),
                false,
                Optional.empty(),
                false);
    }

    /**
     * Returns the instant from which the step's time limit is counted. For a step that reports its progress as a
     * fraction, the limit restarts with each attempt. Otherwise all attempts share one limit.
     */
    public Instant timeLimitStart(Instant attemptStart) {
        return begun.filter(start -> furthest.isEmpty() || start.isAfter(attemptStart))
                .orElse(attemptStart);
    }

    private boolean hasProgressed(OptionalDouble fraction, String memoryDigest) {
        boolean isMeasured = fraction.isPresent() || furthest.isPresent();
        return isMeasured ? exceedsFurthest(fraction) : !memoryDigest.equals(memory);
    }

    private boolean exceedsFurthest(OptionalDouble fraction) {
        return fraction.orElse(0) > furthest.orElse(0);
    }
}
