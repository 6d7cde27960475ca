package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.guard.DueTimes;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepOverride;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Keeps the old brokers empty from the move of the partitions until their retirement, beside whichever step is running.
 * Before version 4.3, Kafka places the replicas of new topics on every registered broker.
 */
@Singleton
public final class LateReplicaTask implements BackgroundTask, RunWatcher {

    private static final Logger LOG = Logger.getLogger(LateReplicaTask.class);
    private static final NoteKey<Drain> KEY = new NoteKey<>("kafka/late-replicas", Drain.class);
    private static final Drain IDLE = new Drain(Instant.EPOCH, false, Optional.empty());
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
    private static final Duration INTERVAL_AFTER_FAILURE = Duration.ofSeconds(30);

    private final KafkaConnections connections;
    private final MovePartitionsHandler moveHandler;

    /**
     * The state between two polls.
     *
     * @param nextPoll when a move in progress or a failed call continues
     * @param isMoving whether a move has begun, which must be polled until it has removed its throttle
     * @param obstacle why the replicas cannot be moved
     */
    record Drain(Instant nextPoll, boolean isMoving, Optional<String> obstacle) {}

    public LateReplicaTask(KafkaConnections connections, MovePartitionsHandler moveHandler) {
        this.connections = connections;
        this.moveHandler = moveHandler;
    }

    @Override
    public boolean hasWork(Position position, StepContext context) {
        Drain drain = loadDrain(context);
        return findCompletedMove(position, context).isPresent()
                && !context.now().isBefore(drain.nextPoll())
                && (drain.isMoving() || !context.windDown().isRequested());
    }

    @Override
    public boolean isUrgent(Position position, StepContext context) {
        return loadDrain(context).isMoving();
    }

    @Override
    public void advance(Position position, StepContext context) {
        context.notes()
                .put(
                        KEY,
                        poll(
                                findCompletedMove(position, context).orElseThrow(),
                                loadDrain(context).isMoving(),
                                context));
    }

    private static Drain loadDrain(StepContext context) {
        return context.notes().find(KEY).orElse(IDLE);
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        return findCompletedMove(position, context)
                .flatMap(step -> context.notes().find(KEY))
                .flatMap(LateReplicaTask::toOutcome);
    }

    /** A move that an operator has overridden is not continued, because it may have been harming the clients. */
    private static Optional<MovePartitions> findCompletedMove(Position position, StepContext context) {

        return position.plan().steps().subList(0, position.step()).stream()
                .filter(planned -> planned.apply() instanceof MovePartitions)
                .reduce((earlier, later) -> later)
                .filter(planned -> StepOverride.find(context.notes(), planned.id(), Direction.FORWARD.name())
                        .filter(StepOverride::applied)
                        .isEmpty())
                .map(planned -> (MovePartitions) planned.apply());
    }

    private Drain poll(MovePartitions step, boolean wasMoving, StepContext context) {
        Instant now = context.now();
        try {
            if (!wasMoving) {
                Map<BrokerId, Long> replicas =
                        connections.getCluster(context.cluster()).countReplicasByBroker();
                if (step.source().stream().map(BrokerId::new).noneMatch(replicas::containsKey)) {
                    long total = replicas.values().stream()
                            .mapToLong(Long::longValue)
                            .sum();
                    DueTimes.recordReading(LateReplicaTask.class, total, context);
                    return IDLE;
                }
            }
            Outcome outcome = moveHandler.moveLatePartitions(step, context.withoutConfirmation());
            if (outcome instanceof Outcome.Blocked blocked) {
                return new Drain(now.plus(blocked.checkAgainAfter()), true, Optional.of(blocked.reason()));
            }
            return outcome instanceof Outcome.Waiting waiting
                    ? new Drain(now.plus(waiting.checkAgainAfter()), true, Optional.empty())
                    : IDLE;
        } catch (UnreachableKafkaException e) {
            LOG.infof(
                    "New replicas on the old brokers of %s are moved later: %s",
                    context.cluster().name(), e.getMessage());
            return new Drain(now.plus(INTERVAL_AFTER_FAILURE), wasMoving, Optional.empty());
        }
    }

    private static Optional<Outcome> toOutcome(Drain drain) {
        if (drain.obstacle().isPresent()) {
            return Optional.of(Outcome.NeedsOperator.of(
                    KafkaCode.LATE_REPLICAS,
                    "New topics have replicas on the old brokers",
                    List.of(drain.obstacle().get()),
                    POLL_INTERVAL));
        }
        return drain.isMoving()
                ? Optional.of(Outcome.waiting("New replicas move off the old brokers", POLL_INTERVAL))
                : Optional.empty();
    }
}
