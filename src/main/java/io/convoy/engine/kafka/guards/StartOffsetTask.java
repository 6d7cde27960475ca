package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.offsets.StartOffsets;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Keeps the {@link StartOffsets} of a drain-out in both clusters.
 * A login that may not commit in the destination is only a warning, because earlier releases did not need that right.
 */
@Singleton
public final class StartOffsetTask implements BackgroundTask, ClientGateProof, RunWatcher {

    private static final Logger LOG = Logger.getLogger(StartOffsetTask.class);
    private static final NoteKey<Refusals> KEY = new NoteKey<>("kafka/start-offset-refusals", Refusals.class);
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

    private final KafkaConnections connections;

    record Refusals(Map<String, String> byGroup) {}

    public StartOffsetTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return "start-offsets";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        DueTimes.recordReading(StartOffsetTask.class, 0, context);
        keepOffsets(position, group -> true, context);
        return Optional.empty();
    }

    @Override
    public void advance(Position position, StepContext context) {
        // Between gates, a group without commits may be a passing tool, whose start offsets would hold up a rollback.
        keepOffsets(position, group -> !group.committed().isEmpty(), context);
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        return context.notes()
                .find(KEY)
                .map(Refusals::byGroup)
                .flatMap(refusals -> StepObjections.raise(
                        KafkaCode.RIGHTS_MISSING,
                        context,
                        "Groups have no start offsets in the destination, and skip records unless they have auto.offset.reset=earliest",
                        refusals.entrySet().stream()
                                .map(refusal -> StepObjection.waivable("rights", refusal.getKey(), refusal.getValue()))
                                .toList(),
                        RECHECK_INTERVAL));
    }

    private void keepOffsets(Position position, Predicate<GroupState> isExpected, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        TopicAndGroupAdmin admin = connections.getTopicAdminForSide(context, run.destination());
        StartOffsets destination = new StartOffsets(admin, run.destination(), context);
        List<GroupState> expected = List.of();
        try {
            if (TwoClusterRun.followsSource(position, context.notes())) {
                StartOffsets source = new StartOffsets(
                        connections.getTopicAdminForSide(context, run.source()), run.source(), context);
                expected = source.listGroups().stream().filter(isExpected).toList();
                source.keepInSource(destination)
                        .forEach((group, reason) -> LOG.warnf(
                                "Cannot give group %s of cluster %s its missing offsets in %s: %s",
                                group, context.cluster().name(), run.source(), reason));
            }
        } finally {
            // The destination's offsets must outlast an outage of the source.
            context.notes().put(KEY, new Refusals(destination.keepInDestination(expected)));
        }
    }
}
