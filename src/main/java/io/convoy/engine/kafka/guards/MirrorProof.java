package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.MirrorReading;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
        return "mirror";
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return TwoClusterRun.isAdvancingPast(MirrorTopics.class, position)
                && position.completedSteps().stream().noneMatch(TwoClusterRun::stopsMirror);
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        // The offsets are read before MirrorMaker is restarted, because a gap is easiest to see until it resumes.
        MirrorReading reading =
                run.readMirror(clusters.openSide(context, run.source()), clusters.openSide(context, run.destination()));
        List<StepObjection> objections = new ArrayList<>();
        MirrorHistory.observe(reading, false, context)
                .describeIncompleteCopies()
                .forEach((topic, reason) -> objections.add(StepObjection.waivable("topic", topic, reason)));
        return keepMirrorRunning
                .apply(context)
                .or(() -> StepObjections.raise(
                        KafkaCode.MIRROR_MISSED_RECORDS,
                        context,
                        "Consumers would miss records in " + run.destination() + ". " + MirrorHistory.REMEDY,
                        objections,
                        RECHECK_INTERVAL));
    }
}
