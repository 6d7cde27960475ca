package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Keeps the clients of a common gate running while a backlog would keep them stopped for long. */
@Singleton
public final class BacklogProof implements ClientGateProof {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final Function<StepContext, ClusterPair> clusterFactory;

    @Inject
    public BacklogProof(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this(context -> new LiveClusterPair(connections, reconciler, context));
    }

    BacklogProof(Function<StepContext, ClusterPair> clusterFactory) {
        this.clusterFactory = clusterFactory;
    }

    /** Dead workers are restarted and new topics created first, or the backlog would never end. */
    @Override
    public Stage stage() {
        return Stage.COMPARISON;
    }

    @Override
    public String name() {
        return "ordered-backlog";
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return (gate.action() == ClientGate.Action.STOP || gate.step() instanceof TwoClusterStep.StopService)
                && ClientRoute.find(position)
                        .filter(route ->
                                route.prefix().isPresent() || findWait(position).isPresent())
                        .isPresent();
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        if (context.confirmation().isPresent()) {
            // The clients have stopped, and a closed gate would only prolong that.
            return Optional.empty();
        }
        ClientRoute route = ClientRoute.find(position).orElseThrow();
        ClusterPair clusters = clusterFactory.apply(context);
        LastRecords records = new LastRecords(
                clusters, route.source(), route.destination(), route.prefix().isPresent(), context);
        List<StepObjection> backlogs = records.findLongBacklogs(findWait(position)
                .map(wait -> records.listTopics(wait.topics()))
                .orElseGet(() ->
                        clusters.readConsumption(route.source()).endOffsetSums().keySet()));
        if (backlogs.isEmpty()) {
            return Optional.empty();
        }
        String text = "Stopped clients would have to wait for " + LastRecords.describe(backlogs);
        return Optional.of(
                records.isCopyExpectedToLag()
                        ? Outcome.waiting(text, POLL_INTERVAL)
                        : new Outcome.Blocked(KafkaCode.BACKLOG_TOO_LARGE, text, POLL_INTERVAL));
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
