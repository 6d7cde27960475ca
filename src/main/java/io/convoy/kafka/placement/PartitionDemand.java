package io.convoy.kafka.placement;

import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Replicas;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One partition, and what is known of its target before any broker is chosen.
 *
 * @param kept brokers that are certain to be in the target, in the target's order
 * @param replaced source brokers whose seats must be filled, in the order of preference
 * @param replicationFactor how many replicas the target has
 * @param settled whether an earlier plan has decided the whole target
 */
public record PartitionDemand(
        PartitionState state, List<BrokerId> kept, List<BrokerId> replaced, int replicationFactor, boolean settled) {

    public PartitionDemand {
        kept = List.copyOf(kept);
        replaced = List.copyOf(replaced);
    }

    /** Of all these partitions. */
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

    /** Whether somebody has given it other or more replicas inside the destination: moving late topics must not undo that. */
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

    /** How many brokers are still to be chosen. */
    int open() {
        return replicationFactor - kept.size();
    }

    /** Whether its replicas in the destination were there before anything was planned. */
    boolean wasThere() {
        return !settled && !kept.isEmpty();
    }

    /** Those that can lead without a copy over the link; where there are none, anyone of the target may be the first. */
    List<BrokerId> ableToLead() {
        return kept.stream().filter(state.replicas().inSync()::contains).toList();
    }

    /** Those that are certain to be in the target and have yet to catch up. */
    List<BrokerId> lagging() {
        return kept.stream()
                .filter(broker -> !state.replicas().inSync().contains(broker))
                .toList();
    }

    /** Whether the broker that leads now is certain to be in the target. */
    boolean keepsItsLeader() {
        return state.replicas().leader().filter(kept::contains).isPresent();
    }
}
