package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Marks a step that is trying a change on some clients, and reverses it if they stop. That harm also fails a health
 * check, whose hold would prevent the reversal. Such a hold therefore asks the step to finish its trials, and stops the
 * run only when the step has removed this mark.
 *
 * @param finishUntil until when the request to finish applies; the hold renews it before each poll
 */
public record ClientTrial(Instant finishUntil) {

    private static final NoteKey<ClientTrial> KEY = new NoteKey<>("client-trial", ClientTrial.class);
    private static final Duration REQUEST_LIFETIME = Duration.ofSeconds(30);

    public static void begin(RunNotes notes, StepId step) {
        if (find(notes, step).isEmpty()) {
            notes.put(noteKey(step), new ClientTrial(Instant.EPOCH));
        }
    }

    /** Asks the step to begin no further trial. Returns false if it has none to finish. */
    public static boolean requestFinish(RunNotes notes, StepId step, Instant now) {
        boolean isOpen = find(notes, step).isPresent();
        if (isOpen) {
            notes.put(noteKey(step), new ClientTrial(now.plus(REQUEST_LIFETIME)));
        }
        return isOpen;
    }

    public static boolean isFinishRequested(RunNotes notes, StepId step, Instant now) {
        return find(notes, step)
                .filter(trial -> now.isBefore(trial.finishUntil))
                .isPresent();
    }

    public static void end(RunNotes notes, StepId step) {
        notes.remove(noteKey(step));
    }

    private static Optional<ClientTrial> find(RunNotes notes, StepId step) {
        return notes.find(noteKey(step));
    }

    private static NoteKey<ClientTrial> noteKey(StepId step) {
        return KEY.child(step);
    }
}
