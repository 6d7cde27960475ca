package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Commits the offsets of moved groups again until the groups commit by themselves. Kafka would otherwise delete them after
 * the destination's {@code offsets.retention.minutes}, and an idle group would start where {@code auto.offset.reset} says.
 * No offset changes, so this goes on while the run is held.
 */
@Singleton
final class MovedOffsetWatcher implements RunWatcher {

    private static final NoteKey<NextRenewal> KEY = new NoteKey<>("kafka/next-offset-renewal", NextRenewal.class);
    private static final Duration INTERVAL = Duration.ofMinutes(15);

    private final KafkaConnections connections;

    record NextRenewal(Instant at) {}

    MovedOffsetWatcher(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {

        position.completedSteps(TwoClusterStep.TranslateGroups.class)
                .findFirst()
                .ifPresent(step -> {
                    Optional<NextRenewal> next = context.notes().find(KEY);
                    if (next.isEmpty() || !context.now().isBefore(next.get().at())) {
                        context.notes().put(KEY, new NextRenewal(context.now().plus(INTERVAL)));
                        next.ifPresent(due -> new IdleMovedGroups(
                                        connections.getTopicAdminForSide(context, step.destination()), context)
                                .renewOffsets());
                    }
                });
        return Optional.empty();
    }
}
