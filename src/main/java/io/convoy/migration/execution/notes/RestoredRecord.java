package io.convoy.migration.execution.notes;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Marks a run whose record comes from a backup. The run may have gone further before the restore, so for the rest of its
 * life its attempts and notes cannot show that something has not happened.
 *
 * @param at when the record was found to be outdated
 * @param isCompared whether the cluster has been compared with the run's position since the latest restore
 */
public record RestoredRecord(Instant at, boolean isCompared) {

    private static final NoteKey<RestoredRecord> KEY = new NoteKey<>("restored-record", RestoredRecord.class);

    public static boolean existsIn(RunNotes notes) {
        return notes.find(KEY).isPresent();
    }

    public static Optional<Instant> findTime(RunNotes notes) {
        return notes.find(KEY).map(RestoredRecord::at);
    }

    public static boolean awaitsComparison(RunNotes notes) {
        return notes.find(KEY).filter(found -> !found.isCompared).isPresent();
    }

    public void saveTo(RunNotes notes) {
        notes.put(KEY, this);
    }

    public static void markCompared(RunNotes notes) {
        notes.find(KEY).ifPresent(found -> new RestoredRecord(found.at, true).saveTo(notes));
    }

    /** Returns whether a proof of this time comes from the backup, and must therefore be made again. */
    public static boolean invalidates(Instant provenAt, RunNotes notes) {
        return notes.find(KEY).filter(found -> provenAt.isBefore(found.at)).isPresent();
    }

    /** Names the failed comparison after the restore's time, so that a waiver does not cover a later restore. */
    public static StepObjection toObjection(RunNotes notes) {

        return StepObjection.waivable(
                "restore",
                formatTime(notes),
                "If it is waived, the run continues from its recorded step. The checks against data loss still apply.");
    }

    public static StepObjection toClientsObjection(RunNotes notes) {
        return StepObjection.waivable(
                "restore",
                "clients@" + formatTime(notes),
                "If it is waived, the rollback continues and removes the new side.");
    }

    public static StepObjection toDowntimeObjection(RunNotes notes) {
        return StepObjection.waivable(
                "restore", "downtime@" + formatTime(notes), "If it is waived, the run continues and starts no client.");
    }

    private static String formatTime(RunNotes notes) {
        return notes.find(KEY).orElseThrow().at.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
