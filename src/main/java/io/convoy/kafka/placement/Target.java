package io.convoy.kafka.placement;

import io.convoy.base.ByteSize;
import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.Traffic;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The target replica assignment of a reassignment, with its balance. Replicas that are already in the destination or
 * were decided earlier stay in place, so every moved replica is copied exactly once.
 *
 * @see GreedyPlacement
 * @see ReplicaLoadBalancer
 * @see ReplicaTrafficBalancer
 * @see LeaderSelector
 */
public record Target(Assignment assignment, Balance balance) {

    /**
     * Chooses a destination broker for each replica that must move, and a leader for each partition.
     *
     * @param traffic the known client traffic
     */
    public static Target choose(List<PartitionDemand> partitions, SourceAndDestination sides, Traffic traffic) {
        Roster roster = new Roster(sides.destinations());
        Placement placement = new Placement(roster, largestFirst(partitions));
        Shares shares = new Shares(roster, partitions);
        ImbalanceScore fitness = new ImbalanceScore(placement, shares);
        new FirstPlacement(placement, fitness, new RackPairing(sides, roster)).fill();
        new LoadBalancing(placement, fitness).run();
        double[] written = placement.partitions().stream()
                .mapToDouble(wanted -> traffic.bytesIn(wanted.state().id()))
                .toArray();
        double[] sent = placement.partitions().stream()
                .mapToDouble(wanted -> traffic.bytesOut(wanted.state().id(), wanted.replicationFactor()))
                .toArray();
        new TrafficBalancing(placement, shares, written, sent).run();
        int[] leaders = LeaderChoice.of(placement, written, sent);
        return new Target(assignment(placement, leaders), BalanceReport.of(placement, shares, leaders));
    }

    private static List<PartitionDemand> largestFirst(List<PartitionDemand> partitions) {
        return partitions.stream()
                .sorted(Comparator.<PartitionDemand, ByteSize>comparing(
                                wanted -> wanted.state().size(), Comparator.reverseOrder())
                        .thenComparing(wanted -> wanted.state().id()))
                .toList();
    }

    private static Assignment assignment(Placement placement, int[] leaders) {
        Map<PartitionId, List<BrokerId>> replicas = new TreeMap<>();
        for (int partition = 0; partition < leaders.length; partition++) {
            PartitionDemand wanted = placement.partitions().get(partition);
            replicas.put(
                    wanted.state().id(),
                    wanted.open() == 0 ? wanted.kept() : placement.target(partition, leaders[partition]));
        }
        return new Assignment(replicas);
    }
}
