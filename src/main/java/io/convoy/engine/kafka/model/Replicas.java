package io.convoy.engine.kafka.model;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The replicas of one partition as the cluster reports them.
 *
 * @param assigned all replicas in order of preference, including those that are being added or removed
 * @param leader the leader; empty while the partition is offline
 * @param inSync the in-sync replicas
 * @param adding the replicas that a running reassignment adds
 * @param removing the replicas that a running reassignment will remove
 */
public record Replicas(
        List<BrokerId> assigned,
        Optional<BrokerId> leader,
        Set<BrokerId> inSync,
        Set<BrokerId> adding,
        Set<BrokerId> removing) {

    public Replicas {
        assigned = List.copyOf(assigned);
        inSync = Set.copyOf(inSync);
        adding = Set.copyOf(adding);
        removing = Set.copyOf(removing);
        if (assigned.isEmpty() || new HashSet<>(assigned).size() != assigned.size()) {
            throw new IllegalArgumentException("A replica list must be non-empty and have no duplicates: " + assigned);
        }
    }

    /** Creates the replicas of a partition that is not being reassigned. */
    public static Replicas withoutReassignment(
            List<BrokerId> assigned, Optional<BrokerId> leader, Set<BrokerId> inSync) {
        return new Replicas(assigned, leader, inSync, Set.of(), Set.of());
    }

    /**
     * Returns the replicas without those on permanently lost brokers. Returns this object unchanged if no replica would
     * remain.
     */
    public Replicas withoutBrokers(Set<BrokerId> lostBrokers) {
        List<BrokerId> remaining = assigned.stream()
                .filter(broker -> !lostBrokers.contains(broker))
                .toList();
        return remaining.isEmpty() || remaining.size() == assigned.size()
                ? this
                : new Replicas(
                        remaining,
                        leader,
                        minus(inSync, lostBrokers),
                        minus(adding, lostBrokers),
                        minus(removing, lostBrokers));
    }

    private static Set<BrokerId> minus(Set<BrokerId> brokers, Set<BrokerId> lostBrokers) {
        return brokers.stream().filter(broker -> !lostBrokers.contains(broker)).collect(Collectors.toSet());
    }

    public boolean isBeingReassigned() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** Returns whether a reassignment to exactly these brokers, in any order, is running. */
    public boolean isMovingTo(Collection<BrokerId> brokers) {
        return isBeingReassigned() && Set.copyOf(target()).equals(Set.copyOf(brokers));
    }

    /** Returns the assigned replicas except those that are being removed. */
    public List<BrokerId> target() {
        return assigned.stream().filter(broker -> !removing.contains(broker)).toList();
    }

    /** Returns the assigned replicas except those that are still being added. */
    public List<BrokerId> existing() {
        return adding.isEmpty()
                ? assigned
                : assigned.stream().filter(broker -> !adding.contains(broker)).toList();
    }

    public boolean isLedBy(BrokerId broker) {
        return leader.equals(Optional.of(broker));
    }
}
