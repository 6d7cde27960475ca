package io.convoy.engine.cassandra.clients;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Asks for the clients of a restored run at its point of no return. A rollback may have stopped them after the backup. No
 * node shows that, and no later step would start them.
 */
@Singleton
final class ForgottenDowntimePrecondition implements StepPrecondition {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        if (position.findCurrentStep()
                        .filter(step -> step.traits().has(StepTrait.Flag.POINT_OF_NO_RETURN))
                        .isEmpty()
                || position.completedSteps(CassandraStep.VerifyDatacenter.class)
                        .noneMatch(step -> step.standstill().orElse(false))
                || !RestoredRecord.existsIn(context.notes())) {
            return Optional.empty();
        }
        return StepObjections.raise(
                RunCode.RESTORED_CLIENTS_UNKNOWN,
                context,
                "A rollback may have stopped clients after the backup of this run. Make sure that all of them run on the new nodes, then waive this check",
                List.of(RestoredRecord.toDowntimeObjection(context.notes())),
                POLL_INTERVAL);
    }
}
