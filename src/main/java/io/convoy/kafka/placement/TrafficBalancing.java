package io.convoy.kafka.placement;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Evens out client traffic among the brokers of each rack, so that busy partitions do not share a broker. It runs after
 * bytes and replica counts are balanced and preserves that balance, because it swaps only replicas of nearly the same
 * size.
 *
 * <ol>
 * <li>It takes the two brokers of a rack that receive the most and the least, and then the two that would send the most
 * and the least if they led all their partitions.
 * <li>It makes the swap that brings the pair closest in both directions. It stops when no swap helps or the brokers are
 * even.
 * </ol>
 */
final class TrafficBalancing {

    private static final int STEPS_PER_BROKER = 40;
    private static final int MOST_TRIED = 200;
    private static final int NEIGHBOURS = 4;
    /** The largest size difference between two swapped replicas, as a fraction of the broker's even share of bytes. */
    private static final double SAME_SIZE = 0.001;

    private final Placement placement;
    private final Shares shares;
    private final TrafficLoad in;
    private final TrafficLoad out;

    /**
     * Creates the balancer.
     *
     * @param bytesIn the bytes per second written to each partition, by partition index
     * @param bytesOut the bytes per second that each partition's leader sends, by partition index
     */
    TrafficBalancing(Placement placement, Shares shares, double[] written, double[] sent) {
        this.placement = placement;
        this.shares = shares;
        this.in =
                new TrafficLoad(written, placement::holders, placement.roster().size());
        this.out = new TrafficLoad(sent, placement::holders, placement.roster().size());
    }

    void run() {
        for (int rack = 0; rack < placement.roster().racks().size(); rack++) {
            List<Integer> members = placement.roster().members(rack);
            int steps = STEPS_PER_BROKER * members.size();
            while (steps > 0 && round(members)) {
                steps--;
            }
        }
    }

    private boolean round(List<Integer> members) {
        boolean better = step(members, in);
        return step(members, out) || better;
    }

    private boolean step(List<Integer> members, TrafficLoad load) {
        Comparator<Integer> byTraffic = Comparator.comparingDouble(load::ofBroker);
        int most = members.stream().max(byTraffic).orElseThrow();
        int least = members.stream().min(byTraffic).orElseThrow();
        double apart = load.ofBroker(most) - load.ofBroker(least);
        if (apart <= 2 * TrafficLoad.ALIKE * load.ofBroker(most)) {
            return false;
        }
        Optional<Exchange> best = best(most, least, partition -> load.ofPartition(partition) > apart / 4);
        best.ifPresent(this::make);
        return best.isPresent();
    }

    private void make(Exchange exchange) {
        exchange.apply(placement);
        in.exchange(exchange.from(), exchange.to(), exchange.partition(), exchange.back());
        out.exchange(exchange.from(), exchange.to(), exchange.partition(), exchange.back());
    }

    private Optional<Exchange> best(int most, int least, IntPredicate isHot) {
        Optional<Exchange> best = Optional.empty();
        NavigableSet<Integer> given = placement.movable(most);
        int stride = given.size() / MOST_TRIED + 1;
        int place = 0;
        for (int partition : given) {
            if (place++ % stride == 0 || isHot.test(partition)) {
                best = better(best, partner(partition, most, least));
            }
        }
        return best;
    }

    private static Optional<Exchange> better(Optional<Exchange> one, Optional<Exchange> other) {
        return other.filter(exchange ->
                        one.filter(known -> known.gain() >= exchange.gain()).isEmpty())
                .or(() -> one);
    }

    /**
     * Finds the best swap for a partition among its neighbours by index. Partitions are ordered by size, so neighbours
     * have nearly the same size.
     */
    private Optional<Exchange> partner(int partition, int most, int least) {
        Optional<Exchange> best = Optional.empty();
        if (placement.holds(partition, least)) {
            return best;
        }
        NavigableSet<Integer> others = placement.movable(least);
        Integer smaller = others.higher(partition);
        Integer larger = others.lower(partition);
        for (int tried = 0; tried < NEIGHBOURS; tried++) {
            best = better(best, exchange(partition, Optional.ofNullable(smaller), most, least));
            best = better(best, exchange(partition, Optional.ofNullable(larger), most, least));
            smaller = smaller == null ? null : others.higher(smaller);
            larger = larger == null ? null : others.lower(larger);
        }
        return best;
    }

    private Optional<Exchange> exchange(int partition, Optional<Integer> back, int most, int least) {
        return back.filter(other -> !placement.holds(other, most) && isAlike(partition, other, most))
                .map(other -> new Exchange(most, least, partition, other, gain(most, least, partition, other)))
                .filter(exchange -> exchange.gain() > TrafficLoad.WORTH_IT);
    }

    private boolean isAlike(int partition, int other, int broker) {
        long more = placement.size(other) - placement.size(partition);
        return Math.abs(more) <= SAME_SIZE * shares.bytes(broker) && placement.hasRoom(broker, more);
    }

    /** Returns how much the swap reduces the imbalance of inbound and outbound traffic together. */
    private double gain(int from, int to, int given, int taken) {
        return in.gain(from, to, given, taken) + out.gain(from, to, given, taken);
    }
}
