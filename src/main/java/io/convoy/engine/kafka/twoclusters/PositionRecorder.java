package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Stores what the handlers of a two-cluster migration must know of the plan, which they do not see. It delays no step. */
@Singleton
public final class PositionRecorder implements StepPrecondition {

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        record(position, context.notes());
        return Optional.empty();
    }

    /** Other preconditions, proofs and watchers call this themselves, because they may run without {@link #check}. */
    public static void record(Position position, RunNotes notes) {
        if (position.completedSteps(MakeTopics.class).findAny().isPresent()) {
            MirrorCodec.recordPlanned(position, notes);
            TopicOwnership.record(position, notes);
        }
    }
}
