package io.convoy.cassandra.repair;

import io.convoy.cassandra.model.AdaptiveConcurrencyLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides how much a repair may do, given the clients' latency. After a sample in which clients were slow, the repair
 * rests. It still finishes under constant load: after ten rest periods without progress, one command may run.
 *
 * @param slowAt when clients were last slow
 * @param progressAt when the repair last made progress or was resumed; empty during a pause, a hold or a closed window
 */
record RepairPace(Optional<Instant> slowAt, Optional<Instant> progressAt) {

    private static final int RESTS_BEFORE_FORCED_PROGRESS = 10;
    private static final Duration STALL_TIMEOUT = Duration.ofHours(1);

    /** Returns whether the repair has made no progress for so long that an operator must look at it. */
    boolean isStalled(Instant now) {
        return !hasProgressedWithin(STALL_TIMEOUT, now);
    }

    private boolean hasProgressedWithin(Duration period, Instant now) {
        return now.isBefore(progressAt.orElse(now).plus(period));
    }

    RepairPace interrupted() {
        return new RepairPace(slowAt, Optional.empty());
    }

    RepairPace withSample(AdaptiveConcurrencyLimit limit, Instant now) {
        return new RepairPace(limit.isLatencyHigh() ? Optional.of(now) : slowAt, Optional.of(progressAt.orElse(now)));
    }

    RepairPace withProgress(Instant now) {
        return new RepairPace(slowAt, Optional.of(now));
    }

    /** Returns how many commands may run at once. Large commands never share a node, whatever this returns. */
    int limitCommands(AdaptiveConcurrencyLimit limit, Duration rest, Instant now) {
        if (rest.isZero()) {
            return Integer.MAX_VALUE;
        }
        if (slowAt.filter(time -> now.isBefore(time.plus(rest))).isPresent()) {
            return hasProgressedWithin(rest.multipliedBy(RESTS_BEFORE_FORCED_PROGRESS), now) ? 0 : 1;
        }
        return limit.concurrency() < AdaptiveConcurrencyLimit.INITIAL.concurrency()
                ? limit.concurrency()
                : Integer.MAX_VALUE;
    }
}
