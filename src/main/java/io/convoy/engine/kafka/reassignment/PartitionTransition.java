package io.convoy.engine.kafka.reassignment;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The remaining work to bring one partition from its current replicas to its target replicas. A move has three phases:
 * {@code ADD} copies the partition to the first destination replicas, {@code ELECT} changes the leader, and {@code
 * FINISH} copies any remaining replicas and drops the old ones.
 *
 * @param target the final replica list, with the leader first
 */
record PartitionTransition(PartitionState current, List<BrokerId> target, CrossSiteCopyMode copyMode) {

    PartitionTransition {
        target = List.copyOf(target);
    }

    PartitionId id() {
        return current.id();
    }

    BrokerId targetLeader() {
        return target.get(0);
    }

    /** Returns the same transition with a newer partition state. */
    PartitionTransition withState(PartitionState newState) {
        return new PartitionTransition(newState, target, copyMode);
    }

    /**
     * Returns the first phase of the move (add replicas, elect the leader, finish) that is not complete, whether or not
     * it has started; empty if the partition has reached its target.
     */
    Optional<ReassignmentOperation.Phase> nextPhase() {
        return remainingPhases().stream().findFirst();
    }

    /**
     * Returns whether Kafka is still running a reassignment for this partition, so that the phase returned by {@code
     * nextPhase()} must not be submitted now.
     */
    boolean isInProgress() {
        return !current.isMovingToLostBroker()
                && nextPhase()
                        .map(phase -> switch (phase) {
                            case ADD -> replicas().isMovingTo(replicasAfterAdd());
                            case ELECT -> replicas().isBeingReassigned() && !waitsOnlyForLeavingReplicas();
                            case FINISH -> replicas().isMovingTo(target);
                        })
                        .orElse(false);
    }

    /** With ZooKeeper, adding a replica ends only when the old ones are in sync too, which one of them may never be. */
    private boolean waitsOnlyForLeavingReplicas() {
        List<BrokerId> lagging = replicas().assigned().stream()
                .filter(broker -> !replicas().inSync().contains(broker))
                .toList();
        return !lagging.isEmpty()
                && lagging.stream()
                        .noneMatch(broker ->
                                target.contains(broker) || replicas().adding().contains(broker));
    }

    /** Returns the broker from which new replicas copy: the leader, or the preferred replica if there is no leader. */
    BrokerId sender() {
        return replicas().leader().orElseGet(() -> replicas().assigned().get(0));
    }

    /** Returns the brokers that receive a replica or the leadership in this phase. */
    List<BrokerId> receiversIn(ReassignmentOperation.Phase phase) {
        return switch (phase) {
            case ADD ->
                firstReplicas().stream().filter(missingReplicas()::contains).toList();
            case ELECT -> List.of(targetLeader());
            case FINISH -> missingReplicas();
        };
    }

    Set<ReassignmentOperation.Phase> remainingPhases() {
        Set<ReassignmentOperation.Phase> remaining = EnumSet.noneOf(ReassignmentOperation.Phase.class);
        if (needsFinish()) {
            remaining.add(ReassignmentOperation.Phase.FINISH);
            if (needsAdd()) {
                remaining.add(ReassignmentOperation.Phase.ADD);
            }
        }
        // A partition that has arrived does not wait for a preferred leader that has fallen behind, as after a reboot.
        if (!replicas().isLedBy(targetLeader())
                && (!remaining.isEmpty() || replicas().inSync().contains(targetLeader()))) {
            remaining.add(ReassignmentOperation.Phase.ELECT);
        }
        return remaining;
    }

    /**
     * Returns the replica list for {@link ReassignmentOperation.Add}: the replicas that copy from the source, future
     * leader first, followed by all existing replicas.
     */
    List<BrokerId> replicasAfterAdd() {
        List<BrokerId> brokers = new ArrayList<>(firstReplicas());
        replicas().existing().stream()
                .filter(broker -> !brokers.contains(broker))
                .forEach(brokers::add);
        return brokers;
    }

    /** Returns whether the first replicas were added, so that they only have to catch up again. */
    boolean isAlreadyAdded() {
        return !current.reportedReplicas().isBeingReassigned()
                && current.reportedReplicas().assigned().equals(replicasAfterAdd());
    }

    /** Returns the target's replicas that do not exist yet or are still being added. */
    List<BrokerId> missingReplicas() {
        List<BrokerId> existing = replicas().existing();
        return target.stream().filter(broker -> !existing.contains(broker)).toList();
    }

    /** Returns the number of bytes that remain to be copied. */
    long remainingBytes() {
        return current.size().bytes() * missingReplicas().size();
    }

    /**
     * Returns the number of new replicas that copy from a source broker. Any other new replicas copy from the future
     * leader, which is a destination broker.
     */
    int crossSiteCopyCount() {
        if (replicas().leader().map(target::contains).orElse(false)) {
            return 0;
        }
        return (int)
                firstReplicas().stream().filter(missingReplicas()::contains).count();
    }

    /**
     * Returns whether the target replicas would satisfy {@code min.insync.replicas} at the moment when the replicas
     * outside the target list are dropped.
     */
    boolean keepsMinInSync() {
        Set<BrokerId> inSync = new HashSet<>(missingReplicas());
        target.stream().filter(replicas().inSync()::contains).forEach(inSync::add);
        return !needsFinish() || inSync.size() >= current.effectiveMinInSync(target.size());
    }

    private boolean needsAdd() {
        boolean isLeaderInPlace = replicas().isLedBy(targetLeader())
                || replicas().assigned().get(0).equals(targetLeader());
        // Repeating the request without the lost broker ends a copy that would wait for it.
        boolean waitsForLostBroker =
                current.isMovingToLostBroker() && !replicas().isLedBy(targetLeader());
        // If the new leader restarts during the last phase, going back to the first would discard the running copies.
        boolean isFinishing = !replicas().removing().isEmpty() && replicas().isMovingTo(target);
        return !isLeaderInPlace
                || waitsForLostBroker
                || !(isFinishing || replicas().inSync().containsAll(firstReplicas()));
    }

    private boolean needsFinish() {
        return current.listsLostBroker()
                || replicas().isBeingReassigned()
                || !replicas().assigned().equals(target);
    }

    /**
     * Returns the target replicas that are created first and copy from the source brokers. With {@code ONCE}, the data
     * leaves the source only once, so this is just the future leader. Otherwise it is all target replicas.
     */
    private List<BrokerId> firstReplicas() {
        return switch (copyMode) {
            case ONCE -> target.subList(0, 1);
            case EVERY_REPLICA -> target;
        };
    }

    private Replicas replicas() {
        return current.replicas();
    }
}
