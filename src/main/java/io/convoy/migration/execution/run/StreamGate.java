package io.convoy.migration.execution.run;

import java.time.Duration;
import java.util.Optional;

/**
 * Keeps the streams of one poll apart from the permits of jobs that change tables. Code that starts a rebuild, a repair
 * or another stream asks first, and reports at each poll whether its streams still run.
 */
public interface StreamGate {

    /** The gate of a context in which nothing may be streamed. */
    StreamGate CLOSED = Optional::empty;

    /**
     * Asks to start streams in this poll. After a refusal, the caller waits and asks again at its next poll.
     *
     * @return the time in which the streams should end, or empty if none may start
     */
    Optional<Duration> requestStart();

    /** Asks to start repair commands, which cannot be sized to the remaining time. */
    default boolean requestRepair() {
        return requestStart().isPresent();
    }

    /** Reports whether a stream that the caller has started may still be running. */
    default void reportRunning(boolean isRunning) {}

    /** Makes this poll's repairs wait only for open permits, and not for refused jobs, because clients are stopped. */
    default void skipGaps() {}
}
