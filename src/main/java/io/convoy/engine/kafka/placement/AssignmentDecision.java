package io.convoy.engine.kafka.placement;

import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The replica assignment chosen by an earlier planning pass, which later passes reuse instead of choosing again. It
 * holds for a partition only until the topic is recreated or its replication factor is changed.
 *
 * @param from the replicas of each partition before the migration
 * @param to the replicas of each partition after the migration
 * @param observed the replicas of each partition at the latest planning pass, including those that were being added;
 *     Convoy 0.2.0 did not store them
 * @param topicIds the ids of the topics by name; Kafka has none before 2.8, and Convoy 0.2.0 did not store them
 * @param isReversed whether {@code from} and {@code to} have been swapped for a rollback
 */
public record AssignmentDecision(
        Assignment from, Assignment to, Assignment observed, Map<String, String> topicIds, boolean isReversed) {

    public static final AssignmentDecision NONE =
            new AssignmentDecision(Assignment.NONE, Assignment.NONE, Assignment.NONE, Map.of(), false);

    public AssignmentDecision {
        topicIds = Map.copyOf(topicIds);
    }

    /** Returns the decision for the opposite direction, with the original and the target replicas swapped. */
    public AssignmentDecision reversed() {
        return new AssignmentDecision(to, from, observed, topicIds, !isReversed);
    }

    /**
     * Returns the decision to move these partitions to the target. A partition's original replicas are those that it
     * had when it was first planned.
     */
    public AssignmentDecision withTarget(Assignment target, List<PartitionState> partitions) {
        Map<PartitionId, List<BrokerId>> original = new TreeMap<>();
        Map<PartitionId, List<BrokerId>> current = new TreeMap<>();
        Map<String, String> currentIds = new TreeMap<>();
        for (PartitionState partition : partitions) {
            List<BrokerId> existing = partition.reportedReplicas().existing();
            original.put(partition.id(), from.findReplicas(partition.id()).orElse(existing));
            current.put(partition.id(), partition.reportedReplicas().assigned());
            partition.topicId().ifPresent(id -> currentIds.put(partition.id().topic(), id));
        }
        return new AssignmentDecision(
                new Assignment(original), target, new Assignment(current), currentIds, isReversed);
    }

    /** Returns a copy that does not take these replicas for a change of the replication factor. */
    public AssignmentDecision withObserved(Map<PartitionId, List<BrokerId>> replicas) {
        Map<PartitionId, List<BrokerId>> all = new TreeMap<>(observed.replicas());
        all.putAll(replicas);
        return new AssignmentDecision(from, to, new Assignment(all), topicIds, isReversed);
    }

    /** Returns a copy without those of the partitions for which this decision is outdated. */
    public AssignmentDecision withoutOutdated(List<PartitionState> partitions, Set<BrokerId> lostBrokers) {
        List<PartitionId> outdated = partitions.stream()
                .filter(partition -> isOutdatedFor(partition, lostBrokers))
                .map(PartitionState::id)
                .toList();
        return outdated.isEmpty()
                ? this
                : new AssignmentDecision(
                        without(from, outdated),
                        without(to, outdated),
                        without(observed, outdated),
                        topicIds,
                        isReversed);
    }

    /**
     * Adopts the replication factors of other tools' reassignments that wait for a lost broker. They never end, so the
     * move replaces them. Each adopted target names a lost broker, which makes the planner choose another of its size.
     */
    public AssignmentDecision withRequestedFactors(List<PartitionState> partitions, Set<BrokerId> lostBrokers) {
        List<PartitionState> stuck = partitions.stream()
                .filter(partition -> partition.isMovingToLostBroker() && isChangingFactor(partition, lostBrokers))
                .toList();
        if (stuck.isEmpty()) {
            return this;
        }
        Map<PartitionId, List<BrokerId>> originals = new TreeMap<>(from.replicas());
        Map<PartitionId, List<BrokerId>> targets = new TreeMap<>(to.replicas());
        for (PartitionState partition : stuck) {
            Replicas replicas = partition.reportedReplicas();
            originals.put(
                    partition.id(),
                    replicas.existing().stream().limit(replicas.target().size()).toList());
            targets.put(partition.id(), replicas.target());
        }
        return new AssignmentDecision(
                new Assignment(originals), new Assignment(targets), observed, topicIds, isReversed);
    }

    /** Returns whether the result of the running reassignment would count as a changed replication factor. */
    private boolean isChangingFactor(PartitionState partition, Set<BrokerId> lostBrokers) {
        Replicas replicas = partition.reportedReplicas();
        if (!replicas.assigned().containsAll(replicas.adding())) {
            // The broker's metadata lags behind the controller's, so the target is incomplete.
            return false;
        }
        if (findReplicationFactor(partition.id()).isEmpty()) {
            // One that keeps every live replica may be the first phase of a move that a restored run has forgotten.
            return !lostBrokers.containsAll(replicas.removing())
                    && replicas.target().size() != replicas.existing().size();
        }
        PartitionState result = new PartitionState(
                partition.id(),
                Replicas.withoutReassignment(replicas.target(), replicas.leader(), replicas.inSync()),
                partition.size(),
                partition.minInSync());
        // Convoy may be removing a broker that was lost and has returned.
        Set<BrokerId> lostOrLeaving = new HashSet<>(lostBrokers);
        lostOrLeaving.addAll(replicas.removing());
        return !observed.findReplicas(partition.id()).equals(Optional.of(replicas.assigned()))
                && hasChangedReplicationFactor(result, lostOrLeaving);
    }

    private static Assignment without(Assignment assignment, Collection<PartitionId> partitions) {
        Map<PartitionId, List<BrokerId>> remaining = new TreeMap<>(assignment.replicas());
        partitions.forEach(remaining::remove);
        return new Assignment(remaining);
    }

    public boolean isOutdatedFor(PartitionState partition, Set<BrokerId> lostBrokers) {
        return isRecreated(partition) || hasChangedReplicationFactor(partition, lostBrokers);
    }

    /**
     * Returns whether the partition has lost a replica since the latest planning pass, or gained one outside its target.
     * Before Kafka 2.8, that may be the only sign of a recreated topic.
     */
    public boolean hasUnobservedChange(PartitionState partition) {
        List<BrokerId> assigned = partition.reportedReplicas().assigned();
        Set<BrokerId> known = brokersOf(observed, partition);
        Set<BrokerId> target = brokersOf(to, partition);
        return !assigned.containsAll(known)
                || assigned.stream().anyMatch(broker -> !known.contains(broker) && !target.contains(broker));
    }

    /** Returns whether each of the partition's replicas is an original or a planned one. */
    boolean explainsReplicas(PartitionState partition) {
        return !isRecreated(partition)
                && partition.reportedReplicas().existing().stream()
                        .allMatch(broker -> brokersOf(from, partition).contains(broker)
                                || brokersOf(to, partition).contains(broker));
    }

    private boolean isRecreated(PartitionState partition) {
        String decidedId = topicIds.get(partition.id().topic());
        return decidedId != null
                && partition.topicId().filter(id -> !id.equals(decidedId)).isPresent();
    }

    /**
     * Returns whether an operator or a tool has changed the number of replicas of a partition whose topic is not known
     * to have been recreated. The extra replicas that a partition has while Convoy moves it do not count.
     */
    public boolean hasChangedReplicationFactor(PartitionState partition, Set<BrokerId> lostBrokers) {
        List<BrokerId> existing = partition.reportedReplicas().existing();
        return !isRecreated(partition)
                && findReplicationFactor(partition.id())
                        .filter(factor -> factor != existing.size())
                        .isPresent()
                && !Set.copyOf(partition.reportedReplicas().assigned()).equals(brokersOf(observed, partition))
                && !isReturning(partition)
                && !isOnTheWay(partition, from, to, lostBrokers)
                && !(isReversed && isOnTheWay(partition, to, from, lostBrokers))
                && !(isReversed && hasCancelledCopies(partition, lostBrokers));
    }

    /**
     * A rollback cancels the move's copies. If an old broker is lost, that leaves too few replicas until another one has
     * replaced it. An operator who drops only new replicas at that time looks the same, and keeps the higher factor.
     */
    private boolean hasCancelledCopies(PartitionState partition, Set<BrokerId> lostBrokers) {
        Set<BrokerId> oldReplicas = new HashSet<>(brokersOf(observed, partition));
        boolean hadBothSides = oldReplicas.removeAll(brokersOf(from, partition)) && !oldReplicas.isEmpty();
        oldReplicas.removeAll(lostBrokers);
        List<BrokerId> existing = partition.reportedReplicas().existing();
        return hadBothSides
                && existing.containsAll(oldReplicas)
                && existing.size() < findReplicationFactor(partition.id()).orElse(0);
    }

    /** A failed leader trial restores the original replicas. Kafka keeps the others until all of those are in sync. */
    private boolean isReturning(PartitionState partition) {
        Set<BrokerId> staying = new HashSet<>(partition.reportedReplicas().assigned());
        return staying.removeAll(partition.reportedReplicas().removing())
                && staying.equals(brokersOf(isReversed ? to : from, partition));
    }

    /**
     * Returns the replication factor that the partition had when it was planned. One of the two lists is shorter if a
     * rollback lacked brokers.
     */
    public Optional<Integer> findReplicationFactor(PartitionId partition) {
        int factor = Math.max(
                from.findReplicas(partition).orElse(List.of()).size(),
                to.findReplicas(partition).orElse(List.of()).size());
        return factor == 0 ? Optional.empty() : Optional.of(factor);
    }

    /**
     * Returns whether Convoy's own reassignments towards {@code end} can have produced the partition's replicas since
     * they were observed. Each of them puts the future leader first and adds only brokers of {@code end}. The
     * replicas of {@code start} stay until those of {@code end} are complete, unless their brokers are lost.
     */
    private boolean isOnTheWay(PartitionState partition, Assignment start, Assignment end, Set<BrokerId> lostBrokers) {
        List<BrokerId> endReplicas = end.findReplicas(partition.id()).orElse(List.of());
        Optional<List<BrokerId>> observedReplicas = observed.findReplicas(partition.id());
        if (endReplicas.isEmpty() || observedReplicas.equals(Optional.of(endReplicas))) {
            return false;
        }
        Set<BrokerId> possibleBrokers = new HashSet<>(endReplicas);
        observedReplicas.ifPresentOrElse(possibleBrokers::addAll, () -> {
            possibleBrokers.addAll(brokersOf(from, partition));
            possibleBrokers.addAll(brokersOf(to, partition));
        });
        Set<BrokerId> startReplicas = new HashSet<>(brokersOf(start, partition));
        observedReplicas.ifPresent(startReplicas::retainAll);
        Set<BrokerId> existingOrLost =
                new HashSet<>(partition.reportedReplicas().existing());
        existingOrLost.addAll(lostBrokers);
        if (!isReversed && observedReplicas.isPresent()) {
            // Convoy drops a lost broker only after a planning pass has seen it among the replicas.
            existingOrLost.removeIf(
                    broker -> !partition.reportedReplicas().assigned().contains(broker)
                            && !observedReplicas.get().contains(broker));
        }
        return partition.reportedReplicas().assigned().get(0).equals(endReplicas.get(0))
                && possibleBrokers.containsAll(partition.reportedReplicas().existing())
                && (existingOrLost.containsAll(startReplicas) || existingOrLost.containsAll(endReplicas));
    }

    /** Returns whether Convoy can have requested the partition's running reassignment, possibly without the lost brokers. */
    public boolean explainsReassignment(PartitionState partition, Set<BrokerId> lostBrokers) {
        Replicas replicas = partition.replicas().withoutBrokers(lostBrokers);
        Set<BrokerId> before = brokersOf(from, partition);
        Set<BrokerId> after = brokersOf(to, partition);
        Set<BrokerId> targetOrLost = new HashSet<>(replicas.assigned());
        targetOrLost.removeAll(replicas.removing());
        targetOrLost.addAll(lostBrokers);
        Replicas reported = partition.reportedReplicas();
        boolean lowersFactor = !replicas.removing().isEmpty()
                && reported.assigned().size() - reported.removing().size() < Math.min(before.size(), after.size());
        // A rollback also finds the copies that the move has started.
        boolean addsPlannedReplicas = isReversed || after.containsAll(replicas.adding());
        return !lowersFactor
                && addsPlannedReplicas
                && replicas.assigned().stream().allMatch(broker -> before.contains(broker) || after.contains(broker))
                && (targetOrLost.containsAll(before) || targetOrLost.containsAll(after));
    }

    private static Set<BrokerId> brokersOf(Assignment assignment, PartitionState partition) {
        return Set.copyOf(assignment.findReplicas(partition.id()).orElse(List.of()));
    }
}
