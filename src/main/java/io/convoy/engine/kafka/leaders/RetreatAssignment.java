package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The replica lists that give partitions an old leader again. It keeps the replicas that an owner or another tool has chosen.
 *
 * @param extended the targets that keep Convoy's extra replicas, which must not be taken for a new replication factor
 */
record RetreatAssignment(Map<PartitionId, List<BrokerId>> targets, Map<PartitionId, List<BrokerId>> extended) {

    static RetreatAssignment of(
            List<PartitionState> partitions,
            AssignmentDecision decision,
            Set<BrokerId> downBrokers,
            Predicate<BrokerId> isOld) {

        Map<PartitionId, List<BrokerId>> targets = new HashMap<>();
        Map<PartitionId, List<BrokerId>> extended = new HashMap<>();
        for (PartitionState partition : partitions) {
            Replicas replicas = partition.replicas();
            boolean isExternal = decision.isOutdatedFor(partition, downBrokers)
                    || (replicas.isBeingReassigned() && !decision.explainsReassignment(partition, downBrokers));
            Optional<List<BrokerId>> original = decision.from()
                    .findReplicas(partition.id())
                    .filter(brokers -> !isExternal && canRestore(partition, brokers, isOld));
            if (original.isPresent()) {
                putOldLeaderFirst(original.get(), replicas, isOld)
                        .ifPresent(target -> targets.put(partition.id(), target));
            } else if (replicas.inSync().containsAll(replicas.adding())) {
                List<BrokerId> staying = replicas.assigned().stream()
                        .filter(broker -> !isExternal || !replicas.removing().contains(broker))
                        .toList();
                putOldLeaderFirst(staying, replicas, isOld)
                        .ifPresent(target -> (isExternal ? targets : extended).put(partition.id(), target));
            }
        }
        targets.putAll(extended);
        return new RetreatAssignment(targets, extended);
    }

    /** Returns whether the partition still has all original replicas, and enough of them are in sync to accept writes. */
    private static boolean canRestore(PartitionState partition, List<BrokerId> original, Predicate<BrokerId> isOld) {
        Replicas replicas = partition.replicas();
        return replicas.existing().stream()
                        .filter(isOld)
                        .collect(Collectors.toSet())
                        .equals(Set.copyOf(original))
                && original.stream().filter(replicas.inSync()::contains).count()
                        >= partition.effectiveMinInSync(original.size());
    }

    private static Optional<List<BrokerId>> putOldLeaderFirst(
            List<BrokerId> target, Replicas replicas, Predicate<BrokerId> isOld) {
        return target.stream()
                .filter(isOld.and(replicas.inSync()::contains))
                .findFirst()
                .map(leader -> Stream.concat(Stream.of(leader), target.stream())
                        .distinct()
                        .toList());
    }
}
