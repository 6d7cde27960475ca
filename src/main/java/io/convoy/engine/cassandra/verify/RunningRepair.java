package io.convoy.engine.cassandra.verify;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A repair command that is running on its coordinator.
 *
 * @param number the command number that the coordinator assigned
 * @param nodeStarted the coordinator's start time in epoch milliseconds; a restarted node numbers its commands from one
 *     again
 * @param activity empty until a poll has found the command running
 */
record RunningRepair(int number, long nodeStarted, Optional<Activity> activity) {

    /**
     * What the command's nodes did at the latest reading.
     *
     * @param digest changes whenever a validation or a stream advances
     * @param since when it last changed
     * @param obstacle why Convoy cannot end the hanging command, and what the operator must do
     */
    record Activity(String digest, Instant since, Instant readAt, Optional<String> obstacle) {}

    RunningRepair(int number, long nodeStarted) {
        this(number, nodeStarted, Optional.empty());
    }

    RunningRepair withActivity(String digest, Instant since, Instant readAt, Optional<String> obstacle) {
        return new RunningRepair(number, nodeStarted, Optional.of(new Activity(digest, since, readAt, obstacle)));
    }

    /** Returns whether two readings that were at least this far apart have shown no activity between them. */
    boolean hasStoodStillFor(Duration time) {
        return activity.filter(last -> !last.readAt.isBefore(last.since.plus(time)))
                .isPresent();
    }
}
