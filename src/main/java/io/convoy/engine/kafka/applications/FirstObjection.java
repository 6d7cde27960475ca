package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.Optional;

/** The run note with the time since which every poll has objected to a running application's move. */
record FirstObjection(Instant at) {

    private static final NoteKey<FirstObjection> KEY = new NoteKey<>("kafka/first-objection", FirstObjection.class);

    static void record(String application, boolean isObjected, StepContext context) {
        NoteKey<FirstObjection> key = KEY.child(context.step().value(), application);
        Optional<FirstObjection> known = context.notes().find(key);
        if (isObjected && known.isEmpty()) {
            context.notes().put(key, new FirstObjection(context.now()));
        } else if (!isObjected && known.isPresent()) {
            context.notes().remove(key);
        }
    }

    static Optional<Instant> find(String application, StepContext context) {
        return context.notes()
                .find(KEY.child(context.step().value(), application))
                .map(FirstObjection::at);
    }
}
