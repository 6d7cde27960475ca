package io.convoy.database;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A period in which writes to the database fail.
 *
 * @param lastFailureAt when a write last failed
 * @param lastReportedAt when the outage was last logged
 * @param writtenAt when a write first succeeded after the last failure, if any did
 * @param reason the database's error message
 */
record DatabaseOutage(Instant since, Instant lostAt, Instant toldAt, Optional<Instant> writtenAt, String reason) {

    static final Duration SOONEST = Duration.ofSeconds(1);

    private static final Duration LATEST = Duration.ofSeconds(15);

    static DatabaseOutage begin(Instant now, String reason) {
        return new DatabaseOutage(now, now, now, Optional.empty(), reason);
    }

    DatabaseOutage goesOn(Instant now, String why) {
        return new DatabaseOutage(since, now, toldAt, Optional.empty(), why);
    }

    DatabaseOutage told(Instant now) {
        return new DatabaseOutage(since, lostAt, now, writtenAt, reason);
    }

    DatabaseOutage relieved(Instant now) {
        return new DatabaseOutage(since, lostAt, toldAt, writtenAt.or(() -> Optional.of(now)), reason);
    }

    Duration lasted(Instant now) {
        return Duration.between(since, now);
    }

    /**
     * Returns the delay before the next retry: a quarter of the outage's duration, within the minimum and maximum. A
     * short outage thus causes little delay, and a long one does not resend unrecorded webhooks every second for hours.
     */
    Duration lookAgainAfter(Instant now) {
        Duration quarter = lasted(now).dividedBy(4);
        return quarter.compareTo(SOONEST) < 0 ? SOONEST : quarter.compareTo(LATEST) > 0 ? LATEST : quarter;
    }

    /**
     * Returns whether the outage has ended: either a write has succeeded and failed work has had time to be retried, or
     * nothing has failed for a minute.
     */
    boolean isOver(Instant now) {
        Duration quiet = Duration.between(lostAt, now);
        Duration enough = writtenAt.isPresent() ? lookAgainAfter(now).plus(SOONEST) : LATEST.multipliedBy(4);
        return quiet.compareTo(enough) > 0;
    }
}
