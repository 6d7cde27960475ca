package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.CopyRepeater;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.engine.kafka.twoclusters.RepeatedCopies;
import io.convoy.engine.kafka.twoclusters.TopicsProof;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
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
    public boolean hasWork(Position position, StepContext context) {
        return RepeatedCopies.load(context.notes()).hasWork() && TwoClusterRun.followsSource(position, context.notes());
    }

    @Override
    public void advance(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        PositionRecorder.record(position, context.notes());
        // This also tells MirrorMaker which topics to leave out.
        reconciler.keepRunning(context);
        if (new CopyRepeater(connections, run.toMirrorRoute(), context).advance()) {
            new TopicsProof(connections).align(position, context);
        }
    }
}
