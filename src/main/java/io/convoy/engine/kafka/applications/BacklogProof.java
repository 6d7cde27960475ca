package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** Keeps the producers of ordered topics running while a backlog would keep them stopped for long. */
@Singleton
final class BacklogProof implements ClientGateProof {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final Function<StepContext, ClusterPair> clusterFactory;

    @Inject
    BacklogProof(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this(context -> new LiveClusterPair(connections, reconciler, context));
    }

    BacklogProof(Function<StepContext, ClusterPair> clusterFactory) {
        this.clusterFactory = clusterFactory;
    }

    /** The name sorts after {@code mirror}, which must get its turn to restart a dead worker. */
    @Override
    public String name() {
        return "ordered-backlog";
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return position.direction() == Direction.FORWARD && findWait(position).isPresent();
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        AwaitLastRecords step = findWait(position).orElseThrow();
        LastRecords records =
                new LastRecords(clusterFactory.apply(context), step.from(), step.to(), step.mirrored(), context);
        return Optional.of(records.findLongBacklogs(records.listTopics(step.topics())))
                .filter(backlogs -> !backlogs.isEmpty())
                .map(backlogs -> new Outcome.Blocked(
                        KafkaCode.BACKLOG_TOO_LARGE,
                        "Stopped producers would have to wait for " + LastRecords.describe(backlogs),
                        POLL_INTERVAL));
    }

    private static Optional<AwaitLastRecords> findWait(Position position) {
        return position.plan().steps().stream()
                .skip(position.step() + 1L)
                .findFirst()
                .map(PlannedStep::apply)
                .filter(AwaitLastRecords.class::isInstance)
                .map(AwaitLastRecords.class::cast);
    }
}
