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
 * Where everything shall be: chooses a broker of the destination for each replica that must move. What is there already or was
 * decided before stays, so every replica that moves is copied exactly once, whatever is chosen.
 *
 * @see FirstPlacement
 * @see LoadBalancing
 * @see TrafficBalancing
 * @see LeaderChoice
 */
public record Target(Assignment assignment, Balance balance) {

    /**
     * Where each replica is to be.
     *
     * @param traffic what clients write and read, as far as it is known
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
