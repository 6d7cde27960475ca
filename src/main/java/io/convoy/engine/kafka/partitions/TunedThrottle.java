package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.throttle.ThrottleContext;
import io.convoy.engine.kafka.throttle.ThrottleManager;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.util.List;
import java.util.Optional;

/**
 * The {@link Tuning} that a run last applied to its running copies. Without this note, a new rate could not be told
 * from one that has been adapted to lagging replicas.
 */
record TunedThrottle(Optional<Long> bytesPerSecond) {

    private static final NoteKey<TunedThrottle> KEY = new NoteKey<>("tuned-throttle", TunedThrottle.class);

    /** Applies a changed throttle to the running copies, and returns the step with the throttle for further ones. */
    static MovePartitions apply(
            MovePartitions planned, StepContext context, LiveCluster liveCluster, ThrottleManager throttleManager) {
        Optional<Long> tuned = Tuning.findThrottle(context.notes(), Optional.empty());
        Optional<Long> rate = tuned.or(planned::throttleBytesPerSecond);
        if (!context.notes().find(KEY).flatMap(TunedThrottle::bytesPerSecond).equals(tuned)) {
            ThrottleContext throttleContext =
                    new ThrottleContext(context.cluster().name(), liveCluster, liveCluster.readState());
            boolean isApplied = rate.isPresent()
                    ? throttleManager.resetRate(
                            throttleContext, context.run(), listCopies(planned, throttleContext.view()), rate.get())
                    : throttleManager.removeThrottle(throttleContext).isDone();
            if (isApplied) {
                context.notes().put(KEY, new TunedThrottle(tuned));
            }
        }
        return planned.withThrottle(rate);
    }

    private static List<PartitionState> listCopies(MovePartitions step, KafkaView view) {
        return view.partitions().stream()
                .filter(partition -> partition
                        .replicas()
                        .leader()
                        .filter(leader -> step.source().contains(leader.value()))
                        .isPresent())
                .filter(partition -> partition.replicas().adding().stream()
                        .anyMatch(broker -> step.destination().contains(broker.value())))
                .toList();
    }
}
