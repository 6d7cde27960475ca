package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.guard.HandlerDecorator;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * Records that a step is about to remove nodes. Until then, its checks can wait days for people, so client jobs still get
 * permits. The handler is first called in a later poll, in which {@link OpenPermitsPrecondition} has waited for those jobs
 * and the checks have seen their changes.
 */
@Singleton
public class RemovalStarts implements HandlerDecorator {

    private static final NoteKey<RemovalStart> KEY = new NoteKey<>("removal-start", RemovalStart.class);

    record RemovalStart(Instant at) {}

    static boolean hasStarted(Position position, RunNotes notes) {
        return notes.find(keyOf(position)).isPresent();
    }

    @Override
    public Outcome advance(Position position, StepContext context, Supplier<Outcome> handler) {
        if (hasStarted(position, context.notes())) {
            return handler.get();
        }
        context.notes().put(keyOf(position), new RemovalStart(context.now()));
        return Outcome.waiting("Convoy stops granting permits before a node leaves", Duration.ZERO);
    }

    private static NoteKey<RemovalStart> keyOf(Position position) {
        return KEY.child(position.plan().steps().get(position.step()).id(), position.direction());
    }
}
