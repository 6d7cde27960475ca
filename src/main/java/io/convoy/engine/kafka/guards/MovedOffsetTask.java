package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OffsetsRetention;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.offsets.IdleMovedGroups;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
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
public final class MovedOffsetTask implements BackgroundTask, ClientGateProof {

    private static final NoteKey<Renewal> KEY = new NoteKey<>("kafka/offsets-renewed", Renewal.class);

    /** After this time, more than one renewal has been left out. */
    private static final Duration MISSED_AFTER = Duration.ofMinutes(30);

    private final KafkaConnections connections;

    record Renewal(Instant succeededAt) {}

    MovedOffsetTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public void advance(Position position, StepContext context) {
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(
                context, TwoClusterRun.of(position.plan()).orElseThrow().destination());
        IdleMovedGroups groups = new IdleMovedGroups(destination, context);
        // Otherwise, offsets that vanish were deleted on purpose, or would have expired in the source too.
        groups.restoreExpiredOffsets(() -> hasMissedRenewals(context) || expiresSooner(destination, position, context));
        groups.renewOffsets();
        context.notes().put(KEY, new Renewal(context.now()));
    }

    @Override
    public String name() {
        return "moved-offsets";
    }

    @Override
    public Optional<Outcome> check(ClientGate gate, Position position, StepContext context) {
        if (hasMissedRenewals(context)) {
            advance(position, context);
            DueTimes.recordReading(MovedOffsetTask.class, 0, context);
        }
        return Optional.empty();
    }

    private boolean expiresSooner(TopicAndGroupAdmin destination, Position position, StepContext context) {
        String source = TwoClusterRun.of(position.plan()).orElseThrow().source();
        return OffsetsRetention.readMinutes(destination)
                < (TwoClusterRun.followsSource(position, context.notes())
                        ? OffsetsRetention.readMinutes(connections.getTopicAdminForSide(context, source))
                        : OffsetsRetention.DEFAULT_MINUTES);
    }

    private static boolean hasMissedRenewals(StepContext context) {
        return context.notes()
                .find(KEY)
                .filter(last -> !context.now().isAfter(last.succeededAt().plus(MISSED_AFTER)))
                .isEmpty();
    }
}
