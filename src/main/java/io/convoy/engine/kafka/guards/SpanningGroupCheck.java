package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.SpanningGroups;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Looks for {@link SpanningGroups} that have appeared since planning: at the client gates, at the point of no return and at the end. */
@Singleton
final class SpanningGroupCheck implements StepPrecondition, ClientGateProof {
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    SpanningGroupCheck(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return "spanning-groups";
    }

    /** Stopped clients must not wait for another team's group. */
    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return gate.action() != ClientGate.Action.START
                && position.direction() == RunState.Direction.FORWARD
                && position.allSteps(TwoClusterStep.LeaveSource.class).findAny().isPresent();
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        return checkGroups(position, context);
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return position.findCurrentStep()
                .filter(step ->
                        step instanceof GeneralStep.PointOfNoReturn || step instanceof TwoClusterStep.LeaveSource)
                .flatMap(step -> checkGroups(position, context));
    }

    private Optional<Outcome> checkGroups(Position position, StepContext context) {
        return SourcePart.of(context.cluster()).flatMap(part -> TwoClusterRun.of(position.plan())
                .flatMap(run -> StepObjections.raise(
                        KafkaCode.GROUPS_NOT_READY,
                        context,
                        "The move would separate groups from their topics. Have them stop reading these topics, and delete their offsets for them",
                        SpanningGroups.list(
                                part,
                                connections
                                        .getTopicAdminForSide(context, run.source())
                                        .listVisibleGroups()),
                        RECHECK_INTERVAL)));
    }
}
