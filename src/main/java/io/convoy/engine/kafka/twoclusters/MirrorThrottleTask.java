package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.MirrorQuotas;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps the {@link MirrorQuotas} at the run's throttle, and removes them in a rollback. They need no lease, because they have no original value
 * and limit nothing once the workers have stopped.
 */
@Singleton
final class MirrorThrottleTask implements BackgroundTask, RunWatcher {
    private static final NoteKey<AppliedThrottle> KEY = new NoteKey<>("kafka/mirror-throttle", AppliedThrottle.class);
    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofMinutes(1);

    private final KafkaConnections connections;

    /** The latest attempt to apply a rate. It is repeated, because a crash or a restore may have lost the note of a later one. */
    record AppliedThrottle(Optional<Long> rate, int tasks, Instant at, Optional<String> failure) {
        boolean isCurrent(Optional<Long> desiredRate, int desiredTasks, Instant now) {
            return rate.equals(desiredRate)
                    && tasks == desiredTasks
                    && now.isBefore(at.plus(failure.isPresent() ? INTERVAL_AFTER_FAILURE : INTERVAL));
        }
    }

    MirrorThrottleTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public void advance(Position position, StepContext context) {
        if (!isMirroring(position)) {
            return;
        }
        MirrorSettings mirror = MirrorMakerReconciler.mirrorSettingsOf(context.cluster());

        Optional<Long> rate = Tuning.findThrottle(context.notes(), Optional.empty())
                .filter(any -> position.direction() == RunState.Direction.FORWARD);
        Optional<AppliedThrottle> last = context.notes().find(KEY);
        if (last.filter(applied -> applied.isCurrent(rate, mirror.countTasks(), context.now()))
                .isEmpty()) {
            // A run without a throttle needs no right to quotas.
            boolean isRequired = rate.isPresent()
                    || last.filter(applied -> applied.rate().isPresent()
                                    || applied.failure().isPresent())
                            .isPresent();
            context.notes()
                    .put(
                            KEY,
                            new AppliedThrottle(
                                    rate,
                                    mirror.countTasks(),
                                    context.now(),
                                    apply(rate, mirror, context).filter(failure -> isRequired)));
        }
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
        return isMirroring(position)
                ? context.notes()
                        .find(KEY)
                        .flatMap(AppliedThrottle::failure)
                        .map(failure -> new Outcome.Blocked(
                                KafkaCode.MIRROR_THROTTLE_FAILED,
                                "Convoy cannot change MirrorMaker's quotas in the source: " + failure,
                                INTERVAL_AFTER_FAILURE))
                : Optional.empty();
    }

    private static boolean isMirroring(Position position) {
        return position.startedSteps(ProvisionNodes.class)
                        .anyMatch(step -> step.software().equals(MirrorSettings.SOFTWARE))
                && (position.direction() == RunState.Direction.BACK
                        || position.startedSteps(Step.class)
                                .noneMatch(step ->
                                        step instanceof RetireNodes || step instanceof TwoClusterStep.LeaveSource));
    }
}
