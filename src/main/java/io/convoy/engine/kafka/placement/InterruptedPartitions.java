package io.convoy.engine.kafka.placement;

import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the replication factors of the partitions that an abandoned run has left on both sides. A moving partition has extra
 * replicas, which the next run must not keep. A topic that was created meanwhile can be on both sides without any.
 */
public final class InterruptedPartitions {

    private final KafkaView view;
    private final Collection<Integer> oldBrokers;
    private final List<AssignmentDecision> earlierDecisions;
    private final Map<String, Integer> factorsOnOneSide;

    public InterruptedPartitions(
            KafkaView view, Collection<Integer> oldBrokers, List<AssignmentDecision> earlierDecisions) {
        this.view = view;
        this.oldBrokers = oldBrokers;
        this.earlierDecisions = earlierDecisions;
        this.factorsOnOneSide = view.partitions().stream()
                .filter(partition -> !isOnBothSides(partition))
                .collect(Collectors.toMap(partition -> partition.id().topic(), this::countOnFullerSide, Math::max));
    }

    /** Lists the partitions on both sides whose factor neither a run nor their topic shows. They keep their number of replicas. */
    public List<PartitionId> listUnexplained() {
        return view.partitions().stream()
                .filter(partition ->
                        isOnBothSides(partition) && findFactor(partition).isEmpty())
                .map(PartitionState::id)
                .toList();
    }

    /** Returns the cluster as a dry run of the reassignment needs it. */
    public KafkaView withoutExtraReplicas() {
        return view.withRefreshed(
                view.brokers(),
                view.partitions().stream()
                        .filter(this::hasExtraReplicas)
                        .map(partition -> {
                            Replicas replicas = partition.replicas();
                            List<BrokerId> kept = selectReplicas(
                                    partition,
                                    Comparator.comparing((BrokerId broker) ->
                                                    !replicas.leader().equals(Optional.of(broker)))
                                            .thenComparing(
                                                    broker -> !replicas.inSync().contains(broker)));
                            return new PartitionState(
                                    partition.id(),
                                    replicas.withoutBrokers(replicas.assigned().stream()
                                            .filter(broker -> !kept.contains(broker))
                                            .collect(Collectors.toSet())),
                                    partition.size(),
                                    partition.minInSync());
                        })
                        .toList());
    }

    /** Returns a decision that has the factors, and leaves the targets open. */
    public AssignmentDecision toDecision() {
        Map<PartitionId, List<BrokerId>> original = new TreeMap<>();
        Map<PartitionId, List<BrokerId>> observed = new TreeMap<>();
        view.partitions().stream().filter(this::hasExtraReplicas).forEach(partition -> {
            original.put(partition.id(), selectReplicas(partition, Comparator.comparing(broker -> !isOld(broker))));
            observed.put(partition.id(), partition.replicas().assigned());
        });
        return new AssignmentDecision(
                new Assignment(original), Assignment.NONE, new Assignment(observed), Map.of(), false);
    }

    private List<BrokerId> selectReplicas(PartitionState partition, Comparator<BrokerId> preference) {
        return partition.replicas().assigned().stream()
                .sorted(preference)
                .limit(findFactor(partition).orElseThrow())
                .toList();
    }

    private boolean hasExtraReplicas(PartitionState partition) {
        return !partition.replicas().isBeingReassigned()
                && isOnBothSides(partition)
                && findFactor(partition)
                        .filter(factor ->
                                factor < partition.replicas().assigned().size())
                        .isPresent();
    }

    private Optional<Integer> findFactor(PartitionState partition) {
        return Stream.concat(
                        earlierDecisions.stream()
                                .filter(decision -> decision.explainsReplicas(partition))
                                .flatMap(decision -> decision.findReplicationFactor(partition.id()).stream()),
                        Stream.ofNullable(factorsOnOneSide.get(partition.id().topic())))
                .filter(factor -> factor >= countOnFullerSide(partition))
                .findFirst();
    }

    private boolean isOnBothSides(PartitionState partition) {
        return countOnFullerSide(partition) < partition.replicas().existing().size();
    }

    private int countOnFullerSide(PartitionState partition) {
        List<BrokerId> replicas = partition.replicas().existing();
        int old = (int) replicas.stream().filter(this::isOld).count();
        return Math.max(old, replicas.size() - old);
    }

    private boolean isOld(BrokerId broker) {
        return oldBrokers.contains(broker.value());
    }
}
