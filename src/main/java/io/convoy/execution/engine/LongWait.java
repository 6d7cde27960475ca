package io.convoy.execution.engine;

import java.time.Duration;
import java.time.Instant;

/**
 * Decides when to log a waiting step: after ten seconds, and then each time the wait has doubled.
 *
 * @param startedAt when the attempt started
 */
record LongWait(Instant since, Instant tellAt) {

    private static final Duration SILENCE = Duration.ofSeconds(10);

    static LongWait since(Instant begin) {
        return new LongWait(begin, begin.plus(SILENCE));
    }

    boolean isToBeTold(Instant now) {
        return !now.isBefore(tellAt);
    }

    LongWait told(Instant now) {
        return new LongWait(since, now.plus(lasted(now)));
    }

    Duration lasted(Instant now) {
        return Duration.between(since, now);
    }
}
