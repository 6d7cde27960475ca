package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.MirrorReading;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.engine.kafka.twoclusters.RepeatedCopies;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Updates the {@link MirrorHistory} in every step from the start of MirrorMaker until the source's deletion, so that a
 * topic's id is known before the topic can be recreated. The client gates and the deletion guard raise the objections.
 */
@Singleton
public final class MirrorWatcher implements RunWatcher {

    private static final NoteKey<NextReading> KEY = new NoteKey<>("kafka/next-mirror-reading", NextReading.class);
    private static final NoteKey<UncompactedTopics> UNCOMPACTED_KEY =
            new NoteKey<>("kafka/uncompacted-topics", UncompactedTopics.class);
    private static final Duration SETTINGS_INTERVAL = Duration.ofMinutes(5);
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration INTERVAL_PER_PARTITION = Duration.ofMillis(2);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final ClusterContents.Factory clusters;

    record NextReading(Instant at) {}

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
    public Optional<Outcome> watch(Position position, StepContext context) {
        TwoClusterRun.of(position.plan())
                .filter(run -> isMirroring(run, position) && isDue(context))
                .ifPresent(run -> read(run, position, context));
        return Optional.empty();
    }

    private static boolean isMirroring(TwoClusterRun run, Position position) {
        return position.direction() == Direction.FORWARD
                && position.startedSteps(ProvisionNodes.class)
                        .anyMatch(step -> step.software().equals(MirrorSettings.SOFTWARE))
                && position.startedSteps(Step.class).noneMatch(step -> TwoClusterRun.givesUp(step, run.source()));
    }

    private static boolean isDue(StepContext context) {
        return context.notes()
                .find(KEY)
                .filter(next -> context.now().isBefore(next.at()))
                .isEmpty();
    }

    static Stream<String> listPlannedIds(Position position) {
        return Stream.concat(
                position.startedSteps(TwoClusterStep.FoundCluster.class).map(TwoClusterStep.FoundCluster::clusterId),
                position.startedSteps(TwoClusterStep.CheckExistingCluster.class)
                        .map(TwoClusterStep.CheckExistingCluster::clusterId));
    }

    private void read(TwoClusterRun run, Position position, StepContext context) {
        context.notes().put(KEY, new NextReading(context.now().plus(INTERVAL_AFTER_FAILURE)));

        ClusterContents destination = clusters.openSide(context, run.destination());
        // No precondition checks the destination while the run rests, and another cluster would look like a damaged
        // copy.
        if (listPlannedIds(position).noneMatch(destination.readBrokers().clusterId()::equals)) {
            return;
        }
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
        scheduleAfter(reading, context);
    }

    /** Sets the time of the next reading. One from a gate's proof saves the watcher its own. */
    static void scheduleAfter(MirrorReading reading, StepContext context) {
        Duration interval = MIN_INTERVAL.plus(
                INTERVAL_PER_PARTITION.multipliedBy(reading.logs().size()));
        context.notes().put(KEY, new NextReading(context.now().plus(interval)));
    }
}
