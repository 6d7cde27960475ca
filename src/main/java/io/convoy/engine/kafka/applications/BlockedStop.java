package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The run note that limits how long a stopped application waits for an obstacle that would have ruled out its stop.
 *
 * @param since when the present obstacle was first seen
 * @param restarts how often the application has been told to start again in the source
 */
record BlockedStop(Optional<Instant> since, int restarts) {

    private static final NoteKey<BlockedStop> KEY = new NoteKey<>("kafka/blocked-stop", BlockedStop.class);
    private static final Duration WAIT_FOR_READERS = Duration.ofMinutes(1);

    /** Covers the restart of a worker. */
    private static final Duration WAIT_FOR_MIRROR = Duration.ofMinutes(2);

    /**
     * Adds a reading, and returns whether the application must now start again. The limit doubles with each restart, because
     * webhooks would otherwise repeat the attempt for ever beside a reader that commits rarely.
     */
    static boolean observe(String application, boolean isBlocked, CutoverPoll poll) {
        RunNotes notes = poll.context().notes();
        Instant now = poll.context().now();
        BlockedStop known = notes.find(KEY.child(application)).orElse(new BlockedStop(Optional.empty(), 0));
        Optional<Instant> since = isBlocked ? Optional.of(known.since.orElse(now)) : Optional.empty();
        Duration limit = computeLimit(poll.isMirrored(), known.restarts);
        boolean isOver = since.filter(start -> !now.isBefore(start.plus(limit))).isPresent();
        BlockedStop updated =
                isOver ? new BlockedStop(Optional.empty(), known.restarts + 1) : new BlockedStop(since, known.restarts);
        if (!updated.equals(known)) {
            notes.put(KEY.child(application), updated);
        }
        return isOver;
    }

    static Duration computeLimit(boolean isMirrored, int restarts) {
        return (isMirrored ? WAIT_FOR_MIRROR : WAIT_FOR_READERS).multipliedBy(1L << restarts);
    }
}
