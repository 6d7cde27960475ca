package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.OffsetProgress.Trend;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Learns the clients' paces before they move, and follows their progress until the source is deleted. */
@Singleton
public final class ProgressWatcher implements RunWatcher {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(15);
    private static final Duration AWAIT_INTERVAL = Duration.ofSeconds(3);

    private final Function<StepContext, ClusterPair> clusterFactory;

    @Inject
    ProgressWatcher(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this(context -> new LiveClusterPair(connections, reconciler, context));
    }

    ProgressWatcher(Function<StepContext, ClusterPair> clusterFactory) {
        this.clusterFactory = clusterFactory;
    }

    @Override
    public void read(Position position, StepContext context) {
        CommonCutover.record(position, context);
        readProgress(ClientRoute.find(position).orElseThrow(), position, context);
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        CommonCutover.record(position, context);
        return CommonCutover.isPlanned(position)
                ? CommonRates.warnOfFalls(context, RECHECK_INTERVAL)
                : Optional.empty();
    }

    /** Reads the clusters, and returns the outcome that holds a step back until the moved clients are seen to work. */
    public Optional<Outcome> checkMovedApplications(Position position, StepContext context) {
        return ClientRoute.find(position).flatMap(route -> {
            List<ApplicationProgress> moved = readProgress(route, position, context);
            return raiseStalls(moved, route, context).or(() -> moved.stream()
                    .filter(progress -> progress.judge(context) == Trend.AWAITED)
                    .findFirst()
                    .map(progress -> Outcome.waiting(
                            progress.name() + ": " + progress.describe(Trend.AWAITED, route.destination()),
                            AWAIT_INTERVAL)));
        });
    }

    /** Like {@link #checkMovedApplications}, but does not wait for a client's first progress. */
    Optional<Outcome> checkForStalls(Position position, StepContext context) {
        return ClientRoute.find(position)
                .flatMap(route -> raiseStalls(readProgress(route, position, context), route, context));
    }

    /** Objects to stalls, and waits where a gap in the readings may hide one. */
    private static Optional<Outcome> raiseStalls(
            List<ApplicationProgress> moved, ClientRoute route, StepContext context) {
        return StepObjections.raise(
                        KafkaCode.APPLICATION_STALLED,
                        context,
                        "Applications that have moved make no progress in " + route.destination(),
                        moved.stream()
                                .filter(progress -> progress.judge(context) == Trend.STALLED)
                                .map(progress -> progress.toObjection(route.destination()))
                                .toList(),
                        RECHECK_INTERVAL)
                .or(() -> moved.stream()
                        .flatMap(progress -> progress.describeOutdated(route.destination(), context).stream())
                        .findFirst()
                        // This wait ends at the client's own timeout, which may exceed the step's limit.
                        .map(reason -> new Outcome.Waiting(Progress.unmeasured(reason), AWAIT_INTERVAL, true)));
    }

    private List<ApplicationProgress> readProgress(ClientRoute route, Position position, StepContext context) {
        ClusterPair clusters = clusterFactory.apply(context);
        observeSource(clusters.readConsumption(route.source()), context);
        ProgressReader reader = new ProgressReader(route, clusters, context);
        Optional<CommonCutover> common = CommonCutover.find(context.notes());
        common.ifPresent(cutover -> {
            cutover.track(position, reader, context);
            CommonRates.observe(route, clusters, position, context);
        });
        return ApplicationProgress.listIn(context.notes()).stream()
                .map(reader::observe)
                .flatMap(progress -> common.isPresent() ? progress.split() : Stream.of(progress))
                .toList();
    }

    /** Takes a reading of the source. One from a cutover's poll saves the watcher its own. */
    static void observeSource(ConsumptionSnapshot source, StepContext context) {
        SourcePaces.observe(source, context);
        SourceRates.observe(source, context);
        StandaloneGroups.observe(source.groups(), context.notes());
        DueTimes.recordReading(ProgressWatcher.class, source.logs().size(), context);
    }
}
