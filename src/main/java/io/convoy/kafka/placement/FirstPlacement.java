package io.convoy.kafka.placement;

import io.convoy.kafka.model.BrokerId;
import java.util.List;
import java.util.Optional;

/**
 * Makes the initial placement by choosing a broker for each unassigned replica, largest partition first.
 *
 * <ol>
 * <li>Only brokers in the racks with the fewest replicas of the partition are eligible.
 * <li>The eligible broker that leaves the lowest imbalance wins. A broker that already holds replicas of the topic gets
 * a small penalty.
 * <li>A broker in the rack that is paired with the replaced broker's rack is preferred if it is nearly as good.
 * </ol>
 */
final class FirstPlacement {

    // A broker in the paired rack may be fuller by this fraction of its share. More would create imbalance that the
    // later search must repair.
    private static final double NEARLY = 0.01;
    // For each replica of the same topic, a broker counts as fuller by this fraction of its share.
    private static final double SAME_TOPIC = 0.005;

    private final Placement placement;
    private final ImbalanceScore fitness;
    private final RackPairing pairing;
    private final TopicSpread topics;

    FirstPlacement(Placement placement, ImbalanceScore fitness, RackPairing pairing) {
        this.placement = placement;
        this.fitness = fitness;
        this.pairing = pairing;
        topics = new TopicSpread(placement.partitions(), placement.roster().size());
    }

    void fill() {
        int partitions = placement.partitions().size();
        for (int partition = 0; partition < partitions; partition++) {
            for (int broker : placement.holders(partition)) {
                topics.add(partition, broker);
            }
        }
        for (int partition = 0; partition < partitions; partition++) {
            fill(partition);
        }
    }

    private void fill(int partition) {
        PartitionDemand wanted = placement.partitions().get(partition);
        for (int seat = 0; seat < wanted.open(); seat++) {
            int broker = choose(partition, pairedRack(wanted.replaced(), seat));
            placement.add(partition, broker);
            topics.add(partition, broker);
        }
    }

    private Optional<Integer> pairedRack(List<BrokerId> replaced, int seat) {
        return seat < replaced.size() ? pairing.of(replaced.get(seat)) : Optional.empty();
    }

    private int choose(int partition, Optional<Integer> paired) {
        boolean[] fewest = racksWithFewest(partition);
        Choice best = new Choice(partition);
        Choice inPair = new Choice(partition);
        for (int rack = 0; rack < fewest.length; rack++) {
            if (fewest[rack]) {
                Choice inRack = inRack(partition, rack);
                best.offer(inRack.broker, inRack.cost);
                inPair = paired.equals(Optional.of(rack)) ? inRack : inPair;
            }
        }
        return inPair.isNearlyAsGoodAs(best) ? inPair.broker : best.broker;
    }

    private Choice inRack(int partition, int rack) {
        Choice best = new Choice(partition);
        for (int broker : placement.roster().members(rack)) {
            if (!placement.holds(partition, broker)) {
                best.offer(broker, best.price(broker));
            }
        }
        return best;
    }

    private boolean[] racksWithFewest(int partition) {
        int racks = placement.roster().racks().size();
        int[] use = new int[racks];
        int fewest = Integer.MAX_VALUE;
        for (int rack = 0; rack < racks; rack++) {
            use[rack] = placement.inRack(partition, rack);
            boolean full = use[rack] == placement.roster().members(rack).size();
            fewest = full ? fewest : Math.min(fewest, use[rack]);
        }
        boolean[] chosen = new boolean[racks];
        for (int rack = 0; rack < racks; rack++) {
            chosen[rack] = use[rack] == fewest;
        }
        return chosen;
    }

    /** The lowest-cost broker found so far for one replica. */
    private final class Choice {
        private final int partition;
        private final long size;
        private int broker = -1;
        private double cost = Double.POSITIVE_INFINITY;

        Choice(int partition) {
            this.partition = partition;
            size = placement.size(partition);
        }

        void offer(int other, double price) {
            if (price < cost || (price == cost && scattered(other) < scattered(broker))) {
                broker = other;
                cost = price;
            }
        }

        double price(int other) {
            return placement.hasRoom(other, size)
                    ? fitness.growth(other, size, 1)
                            + SAME_TOPIC * topics.of(partition, other) * fitness.weight(other, size, 1)
                    : Double.MAX_VALUE;
        }

        boolean isNearlyAsGoodAs(Choice best) {
            return broker >= 0 && cost <= best.cost + NEARLY * fitness.weight(best.broker, size, 1);
        }

        // Breaks ties pseudo-randomly. Otherwise equally loaded brokers would always share the same partitions, and one
        // would inherit all leaders of another that fails.
        private int scattered(int number) {
            int mixed = (partition * 31 + number) * 0x9E3779B9;
            return (mixed ^ (mixed >>> 15)) & Integer.MAX_VALUE;
        }
    }
}
