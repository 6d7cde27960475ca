package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.OffsetProgress.Trend;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Learns the clients' paces before the applications move, and follows their progress until the source is deleted. */
@Singleton
public final class ProgressWatcher implements RunWatcher {

    private static final NoteKey<NextProgressReading> KEY =
            new NoteKey<>("kafka/next-progress-reading", NextProgressReading.class);
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration INTERVAL_PER_PARTITION = Duration.ofMillis(2);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final Function<StepContext, ClusterPair> clusterFactory;

    record NextProgressReading(Instant at) {}

    ProgressWatcher(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.clusterFactory = context -> new LiveClusterPair(connections, reconciler, context);
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        findMove(position)
                .filter(step -> position.startedSteps(GeneralStep.RetireNodes.class)
                        .findAny()
                        .isEmpty())
                .filter(step -> context.notes()
                        .find(KEY)
                        .filter(next -> context.now().isBefore(next.at()))
                        .isEmpty())
                .ifPresent(step -> read(step, context));
        return Optional.empty();
    }

    /** Reads the clusters, and returns the outcome that holds an irreversible step back while a moved application does not work. */
    public Optional<Outcome> checkMovedApplications(Position position, StepContext context) {
        return findMove(position).flatMap(step -> {
            List<ApplicationProgress> moved = read(step, context);
            return StepObjections.raise(
                            KafkaCode.APPLICATION_STALLED,
                            context,
                            "Applications that have moved make no progress in " + step.destination(),
                            moved.stream()
                                    .filter(progress -> progress.judge(context) == Trend.STALLED)
                                    .map(progress -> progress.toObjection(step.destination()))
                                    .toList(),
                            INTERVAL)
                    .or(() -> moved.stream()
                            .filter(progress -> progress.judge(context) == Trend.AWAITED)
                            .findFirst()
                            .map(progress -> Outcome.waiting(
                                    progress.name() + ": " + progress.describe(Trend.AWAITED, step.destination()),
                                    INTERVAL)));
        });
    }

    private List<ApplicationProgress> read(MoveApplications step, StepContext context) {
        context.notes().put(KEY, new NextProgressReading(context.now().plus(INTERVAL_AFTER_FAILURE)));
        ClusterPair clusters = clusterFactory.apply(context);
        observeSource(clusters.readConsumption(step.source()), context);
        return ApplicationProgress.listIn(context.notes()).stream()
                .map(new ProgressReader(step, clusters, context)::observe)
                .toList();
    }

    /** Takes a reading of the source. One from a cutover's poll saves the watcher its own. */
    static void observeSource(ConsumptionSnapshot source, StepContext context) {
        SourcePaces.observe(source, context);
        context.notes()
                .put(
                        KEY,
                        new NextProgressReading(context.now()
                                .plus(INTERVAL)
                                .plus(INTERVAL_PER_PARTITION.multipliedBy(
                                        source.logs().size()))));
    }

    private static Optional<MoveApplications> findMove(Position position) {
        return position.plan().steps().stream()
                .map(PlannedStep::apply)
                .filter(MoveApplications.class::isInstance)
                .map(MoveApplications.class::cast)
                .findFirst()
                .filter(step -> position.direction() == RunState.Direction.FORWARD
                        && position.startedSteps(TwoClusterStep.MakeTopics.class)
                                .findAny()
                                .isPresent());
    }
}
