package io.convoy.engine.cassandra.verify;

import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A time in which Convoy's repairs or pulls of a keyspace ran without a break, and no job had a permit.
 *
 * @param until the latest poll, while the period is open
 */
record RepairPeriod(String keyspace, Instant since, Instant until) {

    private static final NoteKey<RepairPeriod> OPEN_KEY = new NoteKey<>("repair-period/open", RepairPeriod.class);
    private static final NoteKey<RepairPeriod> ENDED_KEY = new NoteKey<>("repair-period/ended", RepairPeriod.class);

    /** Records whether a poll has left commands running. */
    static void recordPoll(RunNotes notes, String keyspace, boolean isRunning, Instant now) {
        endInterrupted(notes, now);
        Optional<Instant> since = notes.find(OPEN_KEY.child(keyspace)).map(RepairPeriod::since);
        RepairPeriod period = new RepairPeriod(keyspace, since.orElse(now), now);
        if (isRunning) {
            notes.put(OPEN_KEY.child(keyspace), period);
        } else if (since.isPresent()) {
            period.end(notes, now);
        }
    }

    /** Ends the periods whose commands are no longer polled. Jobs get permits again when the lease of the repairs ends. */
    static void endInterrupted(RunNotes notes, Instant now) {
        for (RepairPeriod period : notes.findAll(OPEN_KEY)) {
            Optional<Instant> leaseEnd = FreezeCycle.find(notes, FreezeCycle.REPAIRS)
                    .flatMap(FreezeCycle::leasedUntil)
                    .filter(end -> end.isAfter(period.until) && end.isBefore(now));
            if (leaseEnd.isPresent() || now.isAfter(period.until.plus(FreezeCycle.LEASE_TIME))) {
                period.end(notes, leaseEnd.orElse(period.until));
            }
        }
    }

    static List<RepairPeriod> listEnded(RunNotes notes) {
        return notes.findAll(ENDED_KEY);
    }

    boolean contains(Instant time) {
        return time.isAfter(since) && time.isBefore(until);
    }

    void removeFrom(RunNotes notes) {
        notes.remove(toEndedKey());
    }

    private void end(RunNotes notes, Instant end) {
        notes.remove(OPEN_KEY.child(keyspace));
        notes.put(toEndedKey(), new RepairPeriod(keyspace, since, end));
    }

    private NoteKey<RepairPeriod> toEndedKey() {
        return ENDED_KEY.child(keyspace, since.toString());
    }
}
