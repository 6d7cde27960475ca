package io.convoy.migration.execution.notes;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An operator's decision to ignore, for the rest of a migration run, one named reason for stopping a step, such as a
 * client that is still connected. It is stored in the run's notes, its key-value data.
 *
 * @param objection the reason for stopping that is ignored
 * @param reason the operator's justification
 * @param by the operator's name
 * @param endsWithRollback whether a rollback asks again, because the same name then stands for another risk
 */
public record Waiver(
        StepObjection objection, String reason, String by, Instant at, Optional<Boolean> endsWithRollback) {

    private static final NoteKey<Waiver> KEY = new NoteKey<>("waiver", Waiver.class);

    public Waiver(StepObjection objection, String reason, String by, Instant at) {
        this(objection, reason, by, at, Optional.empty());
    }

    /** Marks a waiver of the move itself. In a rollback, a proof or a missed deletion is about the other side and about later writes. */
    public Waiver beforeRollback() {
        return objection.name().startsWith("proof:") || objection.name().startsWith("deleted-rows:")
                ? new Waiver(objection, reason, by, at, Optional.of(true))
                : this;
    }

    public boolean coversRollback() {
        return !endsWithRollback.orElse(false);
    }

    public static void save(RunNotes notes, Waiver waiver) {
        notes.put(noteKey(waiver.objection().kind(), waiver.objection().name()), waiver);
    }

    public static Optional<Waiver> find(RunNotes notes, StepObjection.Kind kind, String name) {
        return notes.find(noteKey(kind, name));
    }

    public static List<Waiver> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    private static NoteKey<Waiver> noteKey(StepObjection.Kind kind, String name) {
        return KEY.child(kind, name);
    }
}
