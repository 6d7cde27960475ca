package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.time.Instant;
import java.util.Optional;

/** The observation that a gate's clients work on the new side, and no longer on the old. It counts only in its own poll. */
public record ClientArrival(String step, Instant at, String evidence) {

    private static final NoteKey<ClientArrival> KEY = new NoteKey<>("gates/arrival", ClientArrival.class);

    public void saveTo(RunNotes notes) {
        notes.put(KEY, this);
    }

    public static Optional<String> findEvidence(RunNotes notes, StepId step, Instant now) {
        return notes.find(KEY)
                .filter(arrival -> arrival.step.equals(step.value()) && arrival.at.equals(now))
                .map(ClientArrival::evidence);
    }
}
