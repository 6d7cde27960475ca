package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.CopyRepeater;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.engine.kafka.twoclusters.RepeatedCopies;
import io.convoy.engine.kafka.twoclusters.TopicsProof;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;

/** Carries out the {@link RepeatedCopies} beside the run's steps. */
@Singleton
public final class RepeatedCopyTask implements BackgroundTask {
    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;

    public RepeatedCopyTask(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.connections = connections;
        this.reconciler = reconciler;
    }

    @Override
    public void advance(Position position, StepContext context) {
        if (position.direction() == RunState.Direction.BACK
                || position.startedSteps(TwoClusterStep.MirrorTopics.class)
                        .findAny()
                        .isEmpty()
                || !RepeatedCopies.load(context.notes()).hasWork()) {
            return;
        }
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        if (TwoClusterRun.hasLeft(run.source(), position, context.notes())
                || MirrorWatcher.listPlannedIds(position)
                        .noneMatch(connections
                                .getTopicAdminForSide(context, run.destination())
                                .readLiveBrokers()
                                .clusterId()::equals)) {
            return;
        }
        PositionRecorder.record(position, context.notes());
        // This also tells MirrorMaker which topics to leave out.
        reconciler.keepRunning(context);
        if (new CopyRepeater(connections, run.toMirrorRoute(), context).advance()) {
            new TopicsProof(connections).align(position, context);
        }
    }
}
