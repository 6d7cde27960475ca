package io.convoy.migration.execution.notes;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A key-value store for Java records (notes) that last for a whole run, such as the end offsets that one step verifies
 * and a later step compares.
 *
 * <p>Changes are stored together with the outcome of the current poll, whatever that outcome is. A crash during the
 * poll loses them, so a note that must exist before an action has to be written one poll earlier. A component that is
 * added to a note's record type must be an {@code Optional}, so that notes stored earlier stay readable.
 */
public interface RunNotes {

    <N extends Record> Optional<N> find(NoteKey<N> key);

    /** Lists the notes of all children of the key, ordered by key. */
    <N extends Record> List<N> findAll(NoteKey<N> parent);

    /** Stores the note, replacing any note with the same key. */
    <N extends Record> void put(NoteKey<N> key, N note);

    void remove(NoteKey<?> key);

    /** Returns whether the run's notes and attempts show all that its move has done. After a restore or an abandoned run, they do not. */
    default boolean isComplete() {
        return !RestoredRecord.existsIn(this) && !FollowUp.existsIn(this);
    }

    /** Returns whether the note exists or may have been lost. Use it where a missing note would excuse a check. */
    default boolean mayHaveStored(NoteKey<?> key) {
        return find(key).isPresent() || !isComplete();
    }

    /** Records that the cluster contradicts the run's record, which then counts as restored. */
    default void markIncomplete(Instant now) {
        if (isComplete()) {
            new RestoredRecord(now, true).saveTo(this);
        }
    }

    /** Adds an entry to the audit record, in the transaction that stores the outcome of the current poll. */
    void recordAudit(String action, Map<String, ?> details);

    /**
     * Adds a table of values read from the cluster to the run's report for auditors, replacing any with the same name.
     */
    default void putMeasurement(String name, Measurement measurement) {
        put(Measurement.KEY.child(name), measurement);
    }

    /** Lists the run's measurements, the oldest first. */
    default List<Measurement> listMeasurements() {
        return findAll(Measurement.KEY).stream()
                .sorted(Comparator.comparing(Measurement::at))
                .toList();
    }
}
