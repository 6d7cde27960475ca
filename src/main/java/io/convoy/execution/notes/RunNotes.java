package io.convoy.execution.notes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Records that last as long as their run, for example the end offsets that one step proved and a later step compares.
 *
 * <p>A change is stored together with the outcome of the present poll, whatever that outcome is. A crash during the poll loses it, so
 * a note that must exist before an effect is kept one poll earlier. A component that is added to a stored record must be an {@code
 * Optional}.
 */
public interface RunNotes {

    <N extends Record> Optional<N> find(String key, Class<N> type);

    /** Lists the notes whose keys start with the prefix, ordered by key. */
    <N extends Record> List<N> findAll(String prefix, Class<N> type);

    /** Stores the note in place of an earlier one with that key. */
    void keep(String key, Record note);

    void forget(String key);

    /** Adds a measurement to the run's evidence, in place of an earlier one with that key. */
    default void measure(String key, Measurement measurement) {
        keep(Measurement.PREFIX + key, measurement);
    }

    /** Lists the run's measurements, the oldest first. */
    default List<Measurement> listMeasurements() {
        return findAll(Measurement.PREFIX, Measurement.class).stream()
                .sorted(Comparator.comparing(Measurement::at))
                .toList();
    }
}
