package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.freeze.StreamActivity;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Keeps a rollback from lifting the freeze of a later copy while its last calls still stream. Unlike those of the first
 * copy, its replicas may have clients, who would read the rows of a truncated table again.
 */
@Singleton
public final class InterruptedCopyPrecondition implements StepPrecondition {
    /** The wait is short, because the rollback has yet to return the clients. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private final SchemaFreezes freezes;

    InterruptedCopyPrecondition(SchemaFreezes freezes) {
        this.freezes = freezes;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        if (context.now().isAfter(context.attemptStarted().plus(LONGEST_WAIT))
                || freezes.find(context.cluster().name()).isEmpty()) {
            return Optional.empty();
        }
        StreamActivity activity = freezes.readStreamActivity(context.cluster());
        return activity.doAllNodesAnswer() && activity.mayStream()
                ? Optional.of(new Outcome.Waiting(
                        Progress.unmeasured("The freeze ends with the streams of the interrupted copy"),
                        FreezeSchemaHandler.POLL_INTERVAL,
                        true))
                : Optional.empty();
    }
}
