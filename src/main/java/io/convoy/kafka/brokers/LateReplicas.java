package io.convoy.kafka.brokers;

import io.convoy.base.ByteSize;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.partitions.MovePartitionsHandler;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Moves away the replicas that were placed on brokers after those had been drained, typically by topics created in the
 * meantime.
 */
record LateReplicas(MovePartitionsHandler mover) {

    private static final Duration AT_ONCE = Duration.ofMillis(200);

    /** Advances the reassignment from the leaving brokers to the remaining ones by one poll. */
    Outcome moveFrom(Collection<Integer> leaving, LiveBrokers alive, Set<BrokerId> holders, StepContext context) {
        if (leaving.containsAll(alive.ids())) {
            return new Outcome.Blocked(
                    "Brokers " + leaving.stream().sorted().toList()
                            + " hold partitions, and no broker that stays is up. None of them is deleted",
                    Duration.ofSeconds(10));
        }
        Outcome outcome = mover.drain(step(leaving, staying(leaving, alive, holders), context.cluster()), context);
        return outcome instanceof Outcome.Done
                ? Outcome.waiting("The partitions that were created meanwhile have moved away", AT_ONCE)
                : told(outcome);
    }

    /**
     * Returns the brokers that remain in the cluster. One that is down but has replicas is included: the reassignment
     * waits for it, and eventually continues without it.
     */
    static List<Integer> staying(Collection<Integer> leaving, LiveBrokers alive, Set<BrokerId> holders) {
        return Stream.concat(alive.ids().stream(), holders.stream().map(BrokerId::value))
                .filter(id -> !leaving.contains(id))
                .distinct()
                .sorted()
                .toList();
    }

    private static Outcome told(Outcome outcome) {
        return outcome instanceof Outcome.Waiting waiting
                ? new Outcome.Waiting(
                        waiting.progress()
                                .appendDetail("partitions that were created meanwhile move before any broker is deleted"),
                        waiting.checkAgainAfter())
                : outcome;
    }

    private static MovePartitions step(Collection<Integer> leaving, List<Integer> staying, Cluster cluster) {
        return new MovePartitions(
                leaving.stream().sorted().toList(),
                staying,
                MovingNodes.of(cluster).crossesALink(),
                SharedClusterPlan.BATCH,
                cluster.target().flatMap(target -> target.throttle()).map(ByteSize::bytes));
    }
}
