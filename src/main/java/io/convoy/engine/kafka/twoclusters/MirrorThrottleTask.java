package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.MirrorQuotas;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps the {@link MirrorQuotas} at the run's throttle, and removes them in a rollback. They need no lease, because they have no original value
 * and limit nothing once the workers have stopped.
 */
@Singleton
public final class MirrorThrottleTask implements BackgroundTask, RunWatcher {
    private static final NoteKey<AppliedThrottle> KEY = new NoteKey<>("kafka/mirror-throttle", AppliedThrottle.class);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final KafkaConnections connections;

    /** The latest attempt to apply a rate. It is repeated, because a crash or a restore may have lost the note of a later one. */
    record AppliedThrottle(Optional<Long> rate, int tasks, Instant at, Optional<String> failure) {}

    MirrorThrottleTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean isUrgent(Position position, StepContext context) {
        int tasks = MirrorMakerReconciler.mirrorSettingsOf(context.cluster()).countTasks();
        return context.notes()
                .find(KEY)
                .filter(applied -> applied.rate().equals(findRate(context)) && applied.tasks() == tasks)
                .isEmpty();
    }

    @Override
    public void advance(Position position, StepContext context) {
        MirrorSettings mirror = MirrorMakerReconciler.mirrorSettingsOf(context.cluster());
        Optional<Long> rate = findRate(context);
        // A run without a throttle needs no right to quotas.
        boolean isRequired = rate.isPresent()
                || context.notes()
                        .find(KEY)
                        .filter(applied ->
                                applied.rate().isPresent() || applied.failure().isPresent())
                        .isPresent();
        Optional<String> failure = apply(rate, mirror, context).filter(any -> isRequired);
        context.notes().put(KEY, new AppliedThrottle(rate, mirror.countTasks(), context.now(), failure));
        failure.ifPresent(any -> DueTimes.requestCall(MirrorThrottleTask.class, INTERVAL_AFTER_FAILURE, context));
    }

    private static Optional<Long> findRate(StepContext context) {
        return Tuning.findThrottle(context.notes(), Optional.empty())
                .filter(any -> context.direction() == RunState.Direction.FORWARD);
    }

    /** Returns why the rate could not be applied. */
    private Optional<String> apply(Optional<Long> rate, MirrorSettings mirror, StepContext context) {
        try {
            new MirrorQuotas(mirror.migration().nodes())
                    .apply(
                            connections
                                    .getTopicAdminForSide(
                                            context, mirror.migration().source())
                                    .accessAdmin(),
                            rate,
                            mirror.countTasks());
            return Optional.empty();
        } catch (UnreachableKafkaException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        return context.notes()
                .find(KEY)
                .flatMap(AppliedThrottle::failure)
                .map(failure -> new Outcome.Blocked(
                        KafkaCode.MIRROR_THROTTLE_FAILED,
                        "Convoy cannot change MirrorMaker's quotas in the source: " + failure,
                        INTERVAL_AFTER_FAILURE));
    }
}
