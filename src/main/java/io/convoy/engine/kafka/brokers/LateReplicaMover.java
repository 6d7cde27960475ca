package io.convoy.engine.kafka.brokers;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Moves away the replicas that were placed on brokers after those had been drained, typically by topics created in the
 * meantime.
 */
record LateReplicaMover(BiFunction<MovePartitions, StepContext, Outcome> moveLatePartitions) {

    private static final Duration IMMEDIATE_POLL_DELAY = Duration.ofMillis(200);

    /** Advances the reassignment from the leaving brokers to the remaining ones by one poll. */
    Outcome drainBrokers(
            Collection<Integer> leavingIds,
            LiveBrokers liveBrokers,
            Set<BrokerId> replicaHolders,
            StepContext context) {
        if (leavingIds.containsAll(liveBrokers.ids())) {
            return new Outcome.Blocked(
                    RunCode.NODES_DOWN,
                    "Brokers " + leavingIds.stream().sorted().toList()
                            + " hold partitions, and no broker that stays is up. None of them is deleted",
                    Duration.ofSeconds(10));
        }
        Outcome outcome = moveLatePartitions.apply(
                createMoveStep(
                        leavingIds, listRemainingBrokers(leavingIds, liveBrokers, replicaHolders), context.cluster()),
                context);
        return outcome instanceof Outcome.Done
                ? Outcome.waiting("The partitions that were created meanwhile have moved away", IMMEDIATE_POLL_DELAY)
                : addProgressNote(outcome);
    }

    /**
     * Returns the brokers that stay in the cluster, to which replicas may be moved. This includes a broker that is down
     * but has replicas. The reassignment waits for such a broker, and eventually continues without it if it stays down.
     */
    static List<Integer> listRemainingBrokers(
            Collection<Integer> leavingIds, LiveBrokers liveBrokers, Set<BrokerId> replicaHolders) {
        return Stream.concat(liveBrokers.ids().stream(), replicaHolders.stream().map(BrokerId::value))
                .filter(id -> !leavingIds.contains(id))
                .distinct()
                .sorted()
                .toList();
    }

    private static Outcome addProgressNote(Outcome outcome) {
        return outcome instanceof Outcome.Waiting waiting
                ? waiting.withProgress(waiting.progress()
                        .appendDetail("partitions that were created meanwhile move before any broker is deleted"))
                : outcome;
    }

    private static MovePartitions createMoveStep(
            Collection<Integer> leavingIds, List<Integer> remainingIds, Cluster cluster) {
        return new MovePartitions(
                leavingIds.stream().sorted().toList(),
                remainingIds,
                MigrationNodes.of(cluster).isCrossRegion(),
                SharedClusterPlanBuilder.COPIES_PER_BROKER,
                cluster.target().flatMap(target -> target.throttle()).map(ByteSize::bytes));
    }
}
