package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.IncompleteCopies;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.MirrorReading;
import io.convoy.engine.kafka.twoclusters.RepeatedCopies;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps the client gates of a MirrorMaker migration closed while MirrorMaker does not run, or while the copy of a topic
 * is incomplete. It restarts dead and failed workers.
 */
@Singleton
public final class MirrorProof implements ClientGateProof {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    private final ClusterContents.Factory clusters;
    private final Function<StepContext, Optional<Outcome>> keepMirrorRunning;

    @Inject
    public MirrorProof(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this(
                LiveClusterContents.createFactory(connections),
                context -> reconciler.keepRunningAtGate(context, RECHECK_INTERVAL));
    }

    MirrorProof(ClusterContents.Factory clusters, Function<StepContext, Optional<Outcome>> keepMirrorRunning) {
        this.clusters = clusters;
        this.keepMirrorRunning = keepMirrorRunning;
    }

    @Override
    public String name() {
        return IncompleteCopies.PROOF;
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        // The offsets are read before MirrorMaker is restarted, because a gap is easiest to see until it resumes.
        MirrorReading reading =
                run.readMirror(clusters.openSide(context, run.source()), clusters.openSide(context, run.destination()));
        MirrorHistory history = MirrorHistory.observe(reading, false, context);
        RepeatedCopies.plan(history, reading, run.toMirrorRoute(), context);
        DueTimes.recordReading(MirrorWatcher.class, reading.logs().size(), context);
        // A cutover by application raises the objections itself, and holds up only the applications of these topics.
        IncompleteCopies incomplete =
                gate.step() instanceof MoveApplications ? IncompleteCopies.NONE : IncompleteCopies.of(history, context);
        return keepMirrorRunning
                .apply(context)
                .or(() -> incomplete.raise(run.destination(), context, RECHECK_INTERVAL));
    }
}
