package io.convoy.migration.execution.notes;

import io.convoy.common.base.StepId;
import java.time.Instant;
import java.util.List;

/** Reads and deletes the notes by which release 0.3.0 told a step to wind down. Only upgrades from that release need this class. */
public final class LegacyWindDownNotes {

    private static final NoteKey<Trial> TRIAL = new NoteKey<>("client-trial", Trial.class);
    private static final NoteKey<Restriction> RESTRICTION = new NoteKey<>("cutover-restriction", Restriction.class);

    /** {@code finishUntil} is the epoch unless a health check has asked the step to finish its trials. */
    record Trial(Instant finishUntil) {}

    record Restriction(String reason, List<StepObjection> objections) {}

    private LegacyWindDownNotes() {}

    public static boolean hasTrialToFinish(RunNotes notes, StepId step) {
        return notes.find(TRIAL.child(step))
                .filter(trial -> trial.finishUntil().isAfter(Instant.EPOCH))
                .isPresent();
    }

    /** Nothing is lost, because the poll that follows finds the trials and the restrictions again. */
    public static void remove(RunNotes notes, StepId step) {
        notes.find(TRIAL.child(step)).ifPresent(trial -> notes.remove(TRIAL.child(step)));
        if (!notes.findAll(RESTRICTION).isEmpty()) {
            List.of("SCHEDULE", "GATE").forEach(cause -> notes.remove(RESTRICTION.child(cause)));
        }
    }
}
