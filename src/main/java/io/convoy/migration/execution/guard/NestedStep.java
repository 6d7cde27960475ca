package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.Step;

/** Runs a step's handler on behalf of a guard or precondition. */
public final class NestedStep {

    private NestedStep() {}

    /** Polls the handler once. Its memory is kept in the run's notes, under the key. */
    public static <S extends Step, M extends Record> Outcome poll(
            StepHandler<S, M> handler, S step, StepContext context, NoteKey<M> key) {
        StepMemory<M> memory = new StepMemory<>(context.notes().find(key));
        try {
            Outcome outcome = handler.advance(step, context, memory);
            if (outcome instanceof Outcome.Done) {
                memory.clear();
            }
            return outcome;
        } finally {
            memory.get().ifPresentOrElse(state -> context.notes().put(key, state), () -> context.notes()
                    .remove(key));
        }
    }
}
