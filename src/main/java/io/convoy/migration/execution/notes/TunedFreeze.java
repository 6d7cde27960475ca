package io.convoy.migration.execution.notes;

import java.time.Duration;
import java.util.Optional;

/** The longest freeze with which an operator has replaced the plan's. */
public record TunedFreeze(Duration longestFreeze) {

    private static final NoteKey<TunedFreeze> KEY = new NoteKey<>("tuned-freeze", TunedFreeze.class);

    public static Optional<Duration> findIn(RunNotes notes) {
        return notes.find(KEY).map(TunedFreeze::longestFreeze);
    }

    public void saveTo(RunNotes notes) {
        notes.put(KEY, this);
    }
}
