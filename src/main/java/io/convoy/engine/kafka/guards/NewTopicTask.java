package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.engine.kafka.twoclusters.SettingsSync;
import io.convoy.engine.kafka.twoclusters.TenantTopicAligner;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Singleton;
import java.time.Duration;

/**
 * Follows the source's topic settings in every step until the source stops. For an existing destination, it also has new
 * topics copied, and keeps MirrorMaker running while an objection holds a step back. Steps and gates raise the objections.
 */
@Singleton
public final class NewTopicTask implements BackgroundTask {

    private static final Duration BUSY_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;

    public NewTopicTask(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.connections = connections;
        this.reconciler = reconciler;
    }

    @Override
    public boolean hasWork(Position position, StepContext context) {
        return TwoClusterRun.followsSource(position, context.notes());
    }

    @Override
    public void advance(Position position, StepContext context) {
        MakeTopics step = position.completedSteps(MakeTopics.class)
                .reduce((earlier, later) -> later)
                .orElseThrow();
        PositionRecorder.record(position, context.notes());
        boolean isBusy;
        if (position.completedSteps(CheckExistingCluster.class).findAny().isPresent()) {
            isBusy = followIntoExisting(step, position, context);
        } else {
            isBusy = reconciler.updateWorkers(context);
            if (position.currentSteps(MakeTopics.class).findAny().isEmpty()) {
                SettingsSync.followSource(connections, step, context);
            }
        }
        if (isBusy) {
            DueTimes.requestCall(NewTopicTask.class, BUSY_INTERVAL, context);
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
