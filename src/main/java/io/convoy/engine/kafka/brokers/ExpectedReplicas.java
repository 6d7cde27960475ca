package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.KafkaStep.CheckPartitions;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The replica placement that is expected, given which steps of its plan a migration has started, completed or undone
 * (its {@code Position}). It is used to detect drift, meaning changes that the plan does not explain, and performs no
 * I/O.
 *
 * <ol>
 * <li>While a step checks or moves partitions, or drains brokers before retiring them, any placement is accepted. That
 * step detects external reassignments itself and waits for them.
 * <li>At all other times, the only expected reassignments are those that take new replicas off the drained brokers. These
 * are the old brokers after the move, and the new ones after its rollback.
 * </ol>
 */
final class ExpectedReplicas {

    private final boolean allowsAnyPlacement;
    private final Set<BrokerId> drainedBrokers = new HashSet<>();

    public ExpectedReplicas(Position position) {
        allowsAnyPlacement = Stream.of(
                                position.currentSteps(CheckPartitions.class),
                                position.currentSteps(MovePartitions.class),
                                position.currentSteps(RetireNodes.class))
                        .flatMap(steps -> steps)
                        .findAny()
                        .isPresent()
                || isMoveInterrupted(position);
        Stream<MovePartitions> moveSteps = Stream.concat(
                position.completedSteps(MovePartitions.class), position.undoneSteps(MovePartitions.class));
        moveSteps.flatMap(step -> step.source().stream()).forEach(broker -> drainedBrokers.add(new BrokerId(broker)));
    }

    /** An amendment puts the check of an added broker before the move, whose reassignments continue meanwhile. */
    private static boolean isMoveInterrupted(Position position) {
        return position.currentSteps(KafkaStep.JoinBrokers.class).findAny().isPresent()
                && position.completedSteps(KafkaStep.JoinBrokers.class)
                        .findAny()
                        .isPresent();
    }

    public List<Difference> findDifferences(List<PartitionState> partitions) {
        if (allowsAnyPlacement) {
            return List.of();
        }
        return partitions.stream()
                .map(PartitionState::replicas)
                .filter(replicas -> replicas.isBeingReassigned() && !isLeavingDrainedBrokers(replicas))
                .flatMap(replicas -> Stream.concat(replicas.adding().stream(), replicas.removing().stream()))
                .distinct()
                .sorted()
                .map(broker -> new Difference(
                        "broker " + broker,
                        "getting or losing replicas",
                        "that no tool, such as Cruise Control, reassigns partitions"))
                .toList();
    }

    private boolean isLeavingDrainedBrokers(Replicas replicas) {
        return replicas.assigned().stream().anyMatch(drainedBrokers::contains)
                && replicas.adding().stream().noneMatch(drainedBrokers::contains);
    }
}
