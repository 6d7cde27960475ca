package io.convoy.kafka.placement;

import io.convoy.base.ByteSize;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.placement.Balance.Load;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Calculates how even a finished placement is, and explains each significant deviation. */
final class BalanceReport {

    private static final double WORTH_TELLING = 1.2;

    private final Placement placement;
    private final Shares shares;
    private final int[] leaders;

    private BalanceReport(Placement placement, Shares shares, int[] leaders) {
        this.placement = placement;
        this.shares = shares;
        this.leaders = new int[placement.roster().size()];
        Arrays.stream(leaders).filter(leader -> leader >= 0).forEach(leader -> this.leaders[leader]++);
    }

    /**
     * Calculates the balance of a placement.
     *
     * @param leaderByPartition the broker index of each partition's leader; negative if the leader is not in the
     *     destination
     */
    static Balance of(Placement placement, Shares shares, int[] leaders) {
        return new BalanceReport(placement, shares, leaders).balance();
    }

    private Balance balance() {
        int worst = worst(this::bytesOff);
        return new Balance(
                brokers().mapToObj(this::load).toList(),
                Deviation.of(percent(this::bytesOff), whyBytes(worst)),
                Deviation.of(percent(this::replicasOff), whyCounts("replicas", worst(this::replicasOff))),
                Deviation.of(percent(this::leadersOff), whyCounts("leaders", worst(this::leadersOff))),
                partialRacks());
    }

    /** Describes the broker whose share is raised most by the small size of its rack; empty if the effect is small. */
    private Optional<String> partialRacks() {
        int broker = worst(this::timesItsShare);
        double times = timesItsShare(broker);
        Roster roster = placement.roster();
        int rack = roster.rackOf(broker);
        return times < WORTH_TELLING
                ? Optional.empty()
                : Optional.of(
                        "Broker %s will hold %s, %.1f times what it would if racks had equally many brokers: its rack %s has %d of %d"
                                .formatted(
                                        roster.id(broker),
                                        new ByteSize(placement.bytes(broker)),
                                        times,
                                        roster.racks().get(rack),
                                        roster.members(rack).size(),
                                        roster.size()));
    }

    private double timesItsShare(int broker) {
        return shares.bytes(broker) / Math.max(1, shares.bytesWithoutRacks(broker));
    }

    private Load load(int broker) {
        return new Load(
                placement.roster().id(broker),
                new ByteSize(placement.bytes(broker)),
                placement.replicas(broker),
                leaders[broker]);
    }

    private double bytesOff(int broker) {
        return Math.abs(placement.bytes(broker) - shares.bytes(broker)) / Math.max(1, shares.bytes(broker));
    }

    private double replicasOff(int broker) {
        return countOff(placement.replicas(broker), shares.replicas(broker));
    }

    private double leadersOff(int broker) {
        return countOff(leaders[broker], shares.leaders(broker));
    }

    // A count within 1 of the share is no deviation: a share of 3.33 is best met by 3 or 4.
    private static double countOff(int count, double share) {
        double off = Math.abs(count - share);
        return off < 1 ? 0 : off / Math.max(1, share);
    }

    private String whyBytes(int broker) {
        String here = "Broker " + placement.roster().id(broker) + " will hold " + new ByteSize(placement.bytes(broker))
                + ", an even share would be " + new ByteSize(Math.round(shares.bytes(broker))) + ": ";
        return here + largest().map(largest -> tooLarge(largest, broker)).orElse("there are no partitions");
    }

    private String tooLarge(PartitionState largest, int broker) {
        double off = Math.abs(placement.bytes(broker) - shares.bytes(broker));
        if (isSettled(broker)) {
            return "its partitions were placed earlier";
        }
        if (largest.size().bytes() > shares.bytes(broker)) {
            return "partition " + largest.id() + " alone has " + largest.size();
        }
        if (off <= largest.size().bytes()) {
            return "the partitions are too large for a more even distribution: " + largest.id() + " has "
                    + largest.size();
        }
        return "no swap improves bytes, replicas and racks at the same time";
    }

    private String whyCounts(String what, int broker) {
        return "Broker " + placement.roster().id(broker) + " will have more or fewer " + what + " than an even share: "
                + (isSettled(broker)
                        ? "its partitions were placed earlier"
                        : "partition sizes, racks or existing replicas do not allow an even share");
    }

    /** Returns whether the broker holds replicas and none of them was placed in this planning pass. */
    private boolean isSettled(int broker) {
        return placement.movable(broker).isEmpty() && placement.replicas(broker) > 0;
    }

    private Optional<PartitionState> largest() {
        return placement.partitions().stream().map(PartitionDemand::state).findFirst();
    }

    private double percent(IntToDoubleFunction off) {
        return 100 * off.applyAsDouble(worst(off));
    }

    private int worst(IntToDoubleFunction off) {
        return brokers()
                .boxed()
                .max(Comparator.comparingDouble(off::applyAsDouble))
                .orElseThrow();
    }

    private IntStream brokers() {
        return IntStream.range(0, placement.roster().size());
    }
}
