package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.twoclusters.TopicsProof;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Gives the destination new topics and their ACLs while a step waits for groups to read them there. The gate that would do so has passed. */
@Singleton
public final class LateTopicPreparation implements StepPreparation {
    private final TopicsProof topics;
    private final AccessProof access;

    LateTopicPreparation(TopicsProof topics, AccessProof access) {
        this.topics = topics;
        this.access = access;
    }

    static boolean awaitsReaders(Position position) {
        return position.direction() == RunState.Direction.FORWARD
                && position.currentSteps().stream()
                        .anyMatch(step ->
                                step instanceof TwoClusterStep.ReadBoth || step instanceof TwoClusterStep.ReadThere);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return unlessWaived(topics, context)
                .flatMap(proof -> proof.align(position, context))
                .or(() -> unlessWaived(access, context).flatMap(proof -> proof.align(position, context)));
    }

    private static <P extends ClientGateProof> Optional<P> unlessWaived(P proof, StepContext context) {
        return StepObjections.isWaived(context, "proof:" + proof.name()) ? Optional.empty() : Optional.of(proof);
    }
}
