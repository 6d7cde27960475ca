package io.convoy.migration.execution.notes;

/**
 * Marks a run whose record comes from a backup. The run may have gone further before the restore, so for the rest of its
 * life its attempts and notes cannot show that something has not happened.
 *
 * @param isCompared whether the cluster has been compared with the run's position since the latest restore
 */
public record RestoredRecord(boolean isCompared) {

    private static final String KEY = "restored-record";

    public static boolean existsIn(RunNotes notes) {
        return notes.find(KEY, RestoredRecord.class).isPresent();
    }

    public static boolean awaitsComparison(RunNotes notes) {
        return notes.find(KEY, RestoredRecord.class)
                .filter(found -> !found.isCompared)
                .isPresent();
    }

    public void saveTo(RunNotes notes) {
        notes.put(KEY, this);
    }
}
