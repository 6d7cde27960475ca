package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.MirrorReading;
import io.convoy.engine.kafka.twoclusters.RepeatedCopies;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Updates the {@link MirrorHistory} in every step from the start of MirrorMaker until the source's deletion, so that a
 * topic's id is known before the topic can be recreated. The client gates and the deletion guard raise the objections.
 */
@Singleton
public final class MirrorWatcher implements RunWatcher {

    private static final NoteKey<UncompactedTopics> UNCOMPACTED_KEY =
            new NoteKey<>("kafka/uncompacted-topics", UncompactedTopics.class);
    private static final Duration SETTINGS_INTERVAL = Duration.ofMinutes(5);

    private final ClusterContents.Factory clusters;

    /** The topics whose settings the watcher does not read again until then. Gates and guards read all of them. */
    record UncompactedTopics(Set<String> names, Instant until) {}

    @Inject
    public MirrorWatcher(KafkaConnections connections) {
        this(LiveClusterContents.createFactory(connections));
    }

    MirrorWatcher(ClusterContents.Factory clusters) {
        this.clusters = clusters;
    }

    @Override
    public void read(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        ClusterContents destination = clusters.openSide(context, run.destination());
        MirrorReading reading = run.readMirror(clusters.openSide(context, run.source()), destination);
        context.notes()
                .find(UNCOMPACTED_KEY)
                .filter(known -> context.now().isBefore(known.until()))
                .ifPresentOrElse(known -> reading.assumeUncompacted(known.names()), () -> context.notes()
                        .put(
                                UNCOMPACTED_KEY,
                                new UncompactedTopics(
                                        reading.listUncompactedTopics(),
                                        context.now().plus(SETTINGS_INTERVAL))));
        MirrorHistory history = MirrorHistory.observe(
                reading, position.completedSteps(MirrorTopics.class).findAny().isEmpty(), context);
        RepeatedCopies.plan(history, reading, run.toMirrorRoute(), context);
        DueTimes.recordReading(MirrorWatcher.class, reading.logs().size(), context);
    }
}
