package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OffsetsRetention;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.offsets.IdleMovedGroups;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Commits the offsets of moved groups again while the groups are idle. Kafka would otherwise delete them after
 * the destination's {@code offsets.retention.minutes}, and an idle group would start where {@code auto.offset.reset} says.
 * After missed renewals, client gates stay closed until the expired offsets are restored.
 */
@Singleton
final class MovedOffsetTask implements BackgroundTask, ClientGateProof {

    private static final NoteKey<Renewal> KEY = new NoteKey<>("kafka/offset-renewal", Renewal.class);
    private static final Duration INTERVAL = Duration.ofMinutes(15);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final KafkaConnections connections;

    record Renewal(Instant succeededAt, Instant dueAt) {

        boolean isMissed(Instant now) {
            return now.isAfter(succeededAt.plus(INTERVAL.multipliedBy(2)));
        }
    }

    MovedOffsetTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean continuesAtRest() {
        return true;
    }

    @Override
    public void advance(Position position, StepContext context) {
        if (findDestination(position).isPresent()) {
            context.notes()
                    .find(KEY)
                    .ifPresentOrElse(
                            last -> {
                                if (!context.now().isBefore(last.dueAt())) {
                                    renew(last, position, context);
                                }
                            },
                            () -> recordSuccess(context));
        }
    }

    @Override
    public String name() {
        return "moved-offsets";
    }

    @Override
    public boolean appliesTo(ClientGate gate, Position position) {
        return position.direction() == RunState.Direction.FORWARD
                && findDestination(position).isPresent();
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        context.notes()
                .find(KEY)
                .filter(last -> last.isMissed(context.now()))
                .ifPresent(last -> renew(last, position, context));
        return Optional.empty();
    }

    private void renew(Renewal last, Position position, StepContext context) {
        context.notes().put(KEY, new Renewal(last.succeededAt(), context.now().plus(INTERVAL_AFTER_FAILURE)));
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(
                context, findDestination(position).orElseThrow());
        // No precondition checks the destination while the run rests.
        if (MirrorWatcher.listPlannedIds(position)
                .anyMatch(destination.readLiveBrokers().clusterId()::equals)) {
            IdleMovedGroups groups = new IdleMovedGroups(destination, context);
            // Otherwise, offsets that vanish were deleted on purpose, or would have expired in the source too.
            groups.restoreExpiredOffsets(
                    () -> last.isMissed(context.now()) || expiresSooner(destination, position, context));
            groups.renewOffsets();
            recordSuccess(context);
        }
    }

    private boolean expiresSooner(TopicAndGroupAdmin destination, Position position, StepContext context) {
        String source = TwoClusterRun.of(position.plan()).orElseThrow().source();
        return OffsetsRetention.readMinutes(destination)
                < (TwoClusterRun.hasLeft(source, position, context.notes())
                        ? OffsetsRetention.DEFAULT_MINUTES
                        : OffsetsRetention.readMinutes(connections.getTopicAdminForSide(context, source)));
    }

    private static void recordSuccess(StepContext context) {
        context.notes().put(KEY, new Renewal(context.now(), context.now().plus(INTERVAL)));
    }

    private static Optional<String> findDestination(Position position) {
        return position.completedSteps(TwoClusterStep.TranslateGroups.class)
                .map(TwoClusterStep.TranslateGroups::destination)
                .findFirst();
    }
}
