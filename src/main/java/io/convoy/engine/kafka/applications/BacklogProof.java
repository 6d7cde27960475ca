package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.DowntimeBound;
import io.convoy.migration.execution.notes.CancelledDowntime;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Keeps the clients of a common gate running while a backlog would keep them stopped for long, and starts them again if one arises after their stop. */
@Singleton
public final class BacklogProof implements ClientGateProof, DowntimeBound {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final Function<StepContext, ClusterPair> clusterFactory;

    @Inject
    public BacklogProof(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this(context -> new LiveClusterPair(connections, reconciler, context));
    }

    BacklogProof(Function<StepContext, ClusterPair> clusterFactory) {
        this.clusterFactory = clusterFactory;
    }

    @Override
    public String name() {
        return "ordered-backlog";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        if (context.confirmation().isPresent()) {
            // The clients have stopped, and a closed gate would only prolong that.
            return Optional.empty();
        }
        ClusterPair clusters = clusterFactory.apply(context);
        LastRecords records = openRecords(clusters, position, context);
        List<StepObjection> backlogs = findBacklogs(records, clusters, position);
        if (backlogs.isEmpty()) {
            return Optional.empty();
        }
        String text = "Stopped clients would have to wait for " + LastRecords.describe(backlogs);
        return Optional.of(
                records.isCopyExpectedToLag()
                        ? Outcome.waiting(text, POLL_INTERVAL)
                        : new Outcome.Blocked(KafkaCode.BACKLOG_TOO_LARGE, text, POLL_INTERVAL));
    }

    @Override
    public boolean areClientsStopping(ClientGate gate, StepContext context) {
        return gate.action() == ClientGate.Action.STOP && context.confirmation().isPresent();
    }

    @Override
    public Optional<String> decideCancellation(Position position, StepContext context, Outcome outcome) {
        List<PlannedStep> steps = position.plan().steps();
        int stop = ClientDowntime.findAt(steps, position.step()).orElseThrow().stop();
        Duration limit = BlockedStop.computeLimit(
                ClientRoute.find(position).orElseThrow().prefix().isPresent(),
                CancelledDowntime.find(context.notes(), steps.get(stop).id())
                        .map(CancelledDowntime::count)
                        .orElse(0));
        Duration waited = Duration.between(context.attemptStarted(), context.now());
        // The readings begin early, so that MirrorMaker has the time to pass the end offsets that they note.
        if (waited.compareTo(limit.dividedBy(2)) < 0) {
            return Optional.empty();
        }
        Optional<String> obstacle = position.findClientGate()
                .map(closed -> "a closed gate")
                .or(() -> describeBacklogs(new Position(position.plan(), stop, position.direction()), context));
        return obstacle.filter(found -> waited.compareTo(limit) >= 0)
                .map("The stopped clients would have to wait for "::concat);
    }

    private Optional<String> describeBacklogs(Position stop, StepContext context) {
        ClusterPair clusters = clusterFactory.apply(context);
        try {
            return Optional.of(findBacklogs(openRecords(clusters, stop, context), clusters, stop))
                    .filter(backlogs -> !backlogs.isEmpty())
                    .map(LastRecords::describe);
        } catch (UnreachableKafkaException e) {
            return Optional.of("a cluster that cannot be read");
        }
    }

    private static LastRecords openRecords(ClusterPair clusters, Position position, StepContext context) {
        ClientRoute route = ClientRoute.find(position).orElseThrow();
        return new LastRecords(
                clusters, route.source(), route.destination(), route.prefix().isPresent(), context);
    }

    private static List<StepObjection> findBacklogs(LastRecords records, ClusterPair clusters, Position stop) {
        return records.findLongBacklogs(
                findWait(stop).map(wait -> records.listTopics(wait.topics())).orElseGet(() -> clusters.readConsumption(
                                ClientRoute.find(stop).orElseThrow().source())
                        .endOffsetSums()
                        .keySet()));
    }

    private static Optional<AwaitLastRecords> findWait(Position position) {
        return position.plan().steps().stream()
                .skip(position.step() + 1L)
                .findFirst()
                .map(PlannedStep::apply)
                .filter(AwaitLastRecords.class::isInstance)
                .map(AwaitLastRecords.class::cast);
    }
}
