package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.offsets.StartOffsets;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/**
 * Keeps the {@link StartOffsets} of a drain-out in both clusters: before each poll of a client gate, and once a minute from the first gate on.
 * A login that may not commit in the destination is only a warning, because earlier releases did not need that right.
 */
@Singleton
public final class StartOffsetTask implements BackgroundTask, ClientGateProof, RunWatcher {

    private static final Logger LOG = Logger.getLogger(StartOffsetTask.class);
    private static final NoteKey<NextCheck> KEY = new NoteKey<>("kafka/source-offset-check", NextCheck.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final KafkaConnections connections;

    record NextCheck(Instant dueAt, Optional<Map<String, String>> refusalsByGroup) {}

    public StartOffsetTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public String name() {
        return "start-offsets";
    }

    /** New topics are created first. */
    @Override
    public Stage stage() {
        return Stage.FINAL;
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return position.direction() == RunState.Direction.FORWARD
                && findDrainOut(position).isPresent();
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        keepOffsets(position, group -> true, context);
        return Optional.empty();
    }

    @Override
    public boolean continuesAtRest() {
        return true;
    }

    @Override
    public void advance(Position position, StepContext context) {
        if (findDrainOut(position).isPresent()
                && context.notes()
                        .find(KEY)
                        .filter(next -> context.now().isBefore(next.dueAt()))
                        .isEmpty()) {
            // Between gates, a group without commits may be a passing tool, whose start offsets would hold up a
            // rollback.
            keepOffsets(position, group -> !group.committed().isEmpty(), context);
        }
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        return findRefusals(context)
                .filter(refusals -> position.direction() == RunState.Direction.FORWARD)
                .flatMap(refusals -> StepObjections.raise(
                        KafkaCode.RIGHTS_MISSING,
                        context,
                        "Groups have no start offsets in the destination, and skip records unless they have auto.offset.reset=earliest",
                        refusals.entrySet().stream()
                                .map(refusal -> StepObjection.waivable("rights", refusal.getKey(), refusal.getValue()))
                                .toList(),
                        INTERVAL));
    }

    private void keepOffsets(Position position, Predicate<GroupState> isExpected, StepContext context) {
        TwoClusterRun run = findDrainOut(position).orElseThrow();
        Instant dueAt = context.now().plus(INTERVAL);
        context.notes().put(KEY, new NextCheck(dueAt, findRefusals(context)));
        TopicAndGroupAdmin admin = connections.getTopicAdminForSide(context, run.destination());
        // No precondition checks the destination while the run rests.
        if (MirrorWatcher.listPlannedIds(position)
                .noneMatch(admin.readLiveBrokers().clusterId()::equals)) {
            return;
        }
        StartOffsets destination = new StartOffsets(admin, run.destination(), context);
        List<GroupState> expected = List.of();
        try {
            if (!TwoClusterRun.hasLeft(run.source(), position, context.notes())) {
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
            Map<String, String> refusals = destination.keepInDestination(expected);
            context.notes().put(KEY, new NextCheck(dueAt, Optional.of(refusals)));
        }
    }

    private static Optional<Map<String, String>> findRefusals(StepContext context) {
        return context.notes().find(KEY).flatMap(NextCheck::refusalsByGroup);
    }

    private static Optional<TwoClusterRun> findDrainOut(Position position) {
        return TwoClusterRun.of(position.plan())
                .filter(run -> !run.isMirrored()
                        && position.plan().outline().hasBefore(StepTrait.Flag.ASKS_CLIENTS, position.step() + 1));
    }
}
