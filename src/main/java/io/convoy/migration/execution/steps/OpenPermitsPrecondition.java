package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.util.Optional;

/**
 * Delays a step that needs a stable schema (see {@link SchemaWindows}) while a client job still holds a permit, which
 * is a time-limited right to change the schema. Only existing permits matter: {@link ActiveRunRestrictions} refuses new
 * ones by the same rules, from what was stored before this poll.
 */
@Singleton
public class OpenPermitsPrecondition implements StepPreparation {

    private final FreezeGaps gaps;

    OpenPermitsPrecondition(FreezeGaps gaps) {
        this.gaps = gaps;
    }

    /**
     * Makes the step wait while a client job holds a permit to change the schema. This applies only while the run
     * streams data under a schema freeze or removes a datacenter. While streaming, this method also requests the
     * freeze, which is idempotent.
     */
    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        Optional<Outcome.Waiting> wait = Optional.empty();
        if (SchemaWindows.reliesOnFreeze(position)) {
            CycleScope scope = CycleScope.of(position, context);
            // A step that plans no gaps gets its cycle when it first asks to stream.
            wait = SchemaWindows.findLongestFreeze(position).isPresent()
                            || scope.findCycle().isPresent()
                    ? gaps.awaitFreeze(scope)
                    : gaps.requestFreeze(scope);
        } else if (SchemaWindows.isRemoving(position, context.notes())) {
            wait = gaps.awaitRemoval(CycleScope.of(position, context));
        }
        return wait.map(Outcome.class::cast);
    }
}
