package io.convoy.kafka.placement;

import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The placement requirements of one partition, before any broker is chosen.
 *
 * @param keptBrokers the brokers that are certain to be in the target, in the target's order
 * @param replacedBrokers the source brokers whose replicas need a new broker, in order of preference
 * @param replicationFactor the number of replicas in the target
 * @param isDecided whether an earlier planning pass has decided the whole target
 */
public record PartitionDemand(
        PartitionState state, List<BrokerId> kept, List<BrokerId> replaced, int replicationFactor, boolean settled) {

    public PartitionDemand {
        kept = List.copyOf(kept);
        replaced = List.copyOf(replaced);
    }

    /** Derives the requirements of each partition from its state and from the earlier decision. */
    public static List<PartitionDemand> of(
            List<PartitionState> partitions, AssignmentDecision settled, SourceAndDestination sides) {
        Set<BrokerId> destinations = sides.destinationIds();
        return partitions.stream()
                .map(state -> of(state, settled, sides, destinations))
                .toList();
    }

    private static PartitionDemand of(
            PartitionState state, AssignmentDecision settled, SourceAndDestination sides, Set<BrokerId> destinations) {
        Optional<List<BrokerId>> before =
                settled.to().of(state.id()).filter(target -> !isPlacedAnew(state.listed(), target, destinations));
        return before.filter(destinations::containsAll)
                .map(target -> settled(state, target))
                .orElseGet(() -> undecided(
                        state,
                        sides.replicationFactor(before.map(List::size)
                                .orElse(state.listed().present().size())),
                        destinations));
    }

    /**
     * Returns whether an operator or a tool has given the partition different or additional replicas within the
     * destination. Moving late topics must not undo that.
     */
    private static boolean isPlacedAnew(Replicas replicas, List<BrokerId> target, Set<BrokerId> destinations) {
        List<BrokerId> assigned = replicas.assigned();
        return !replicas.isBeingReassigned()
                && assigned.size() >= target.size()
                && !target.containsAll(assigned)
                && destinations.containsAll(assigned);
    }

    private static PartitionDemand settled(PartitionState state, List<BrokerId> target) {
        return new PartitionDemand(state, target, List.of(), target.size(), true);
    }

    private static PartitionDemand undecided(PartitionState state, int factor, Set<BrokerId> destinations) {
        List<BrokerId> present = state.replicas().present();
        List<BrokerId> kept =
                present.stream().filter(destinations::contains).limit(factor).toList();
        List<BrokerId> replaced = present.stream()
                .filter(broker -> !destinations.contains(broker))
                .limit(factor - kept.size())
                .toList();
        return new PartitionDemand(state, kept, replaced, factor, false);
    }

    /** Returns the number of replicas for which a broker must still be chosen. */
    int open() {
        return replicationFactor - kept.size();
    }

    /** Returns whether the partition had replicas in the destination before anything was planned. */
    boolean wasThere() {
        return !settled && !kept.isEmpty();
    }

    /**
     * Returns the kept brokers that are in sync and can therefore lead without a copy from the source. If there are
     * none, any broker of the target may be the first leader.
     */
    List<BrokerId> ableToLead() {
        return kept.stream().filter(state.replicas().inSync()::contains).toList();
    }

    /** Returns the kept brokers that are not in sync yet. */
    List<BrokerId> lagging() {
        return kept.stream()
                .filter(broker -> !state.replicas().inSync().contains(broker))
                .toList();
    }

    /** Returns whether the current leader is certain to be in the target. */
    boolean keepsItsLeader() {
        return state.replicas().leader().filter(kept::contains).isPresent();
    }
}
