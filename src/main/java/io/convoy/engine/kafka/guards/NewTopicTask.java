package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.engine.kafka.twoclusters.SettingsSync;
import io.convoy.engine.kafka.twoclusters.TenantTopicAligner;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;

/**
 * Follows the source's topic settings in every step until the source stops. For an existing destination, it also has new
 * topics copied, and keeps MirrorMaker running while an objection holds a step back. Steps and gates raise the objections.
 */
@Singleton
public final class NewTopicTask implements BackgroundTask {

    private static final NoteKey<NextCheck> KEY = new NoteKey<>("kafka/next-topic-check", NextCheck.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration BUSY_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;

    record NextCheck(Instant at) {}

    public NewTopicTask(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.connections = connections;
        this.reconciler = reconciler;
    }

    @Override
    public void advance(Position position, StepContext context) {
        if (position.direction() == Direction.FORWARD
                && position.startedSteps(MirrorTopics.class).findAny().isPresent()
                && position.completedSteps(RetireNodes.class).findAny().isEmpty()
                && context.notes()
                        .find(KEY)
                        .filter(next -> context.now().isBefore(next.at()))
                        .isEmpty()) {
            position.completedSteps(MakeTopics.class)
                    .reduce((earlier, later) -> later)
                    .filter(step -> !TwoClusterRun.hasLeft(step.source(), position, context.notes()))
                    .ifPresent(step -> follow(step, position, context));
        }
    }

    private void follow(MakeTopics step, Position position, StepContext context) {
        context.notes().put(KEY, new NextCheck(context.now().plus(INTERVAL)));
        String clusterId = connections
                .getTopicAdminForSide(context, step.destination())
                .readLiveBrokers()
                .clusterId();
        PositionRecorder.record(position, context.notes());
        boolean isBusy = false;
        if (position.completedSteps(CheckExistingCluster.class)
                .anyMatch(planned -> planned.clusterId().equals(clusterId))) {
            isBusy = followIntoExisting(step, position, context);
        } else if (position.completedSteps(FoundCluster.class)
                .anyMatch(planned -> planned.clusterId().equals(clusterId))) {
            isBusy = reconciler.updateWorkers(context);
            if (position.currentSteps(MakeTopics.class).findAny().isEmpty()) {
                SettingsSync.followSource(connections, step, context);
            }
        }
        if (isBusy) {
            context.notes().put(KEY, new NextCheck(context.now().plus(BUSY_INTERVAL)));
        }
    }

    private boolean followIntoExisting(MakeTopics step, Position position, StepContext context) {
        // A second alignment in one poll would create a topic before its name has been stored.
        boolean isAlignedByStep = position.findClientGate().isPresent()
                || LateTopicPreparation.awaitsReaders(position)
                || position.currentSteps().stream()
                        .anyMatch(current -> current instanceof MakeTopics || current instanceof MirrorTopics);
        boolean isCreating = !isAlignedByStep
                && new TenantTopicAligner(connections, step, context)
                        .followSource()
                        .filter(Outcome.Waiting.class::isInstance)
                        .isPresent();
        return isCreating || reconciler.keepRunning(context).isPresent();
    }
}
