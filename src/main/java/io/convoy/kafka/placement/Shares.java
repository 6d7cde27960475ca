package io.convoy.kafka.placement;

import io.convoy.base.ByteSize;
import io.convoy.kafka.placement.EvenSpread.Bound;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The bytes, replicas and leaders that each destination broker would hold in a perfectly even placement, by broker
 * index.
 */
final class Shares {

    /**
     * Capacities within this ratio count as equal: they are probably equal disks that hold different amounts of other
     * files.
     */
    private static final double ALIKE = 1.1;

    private final double[] bytes;
    private final double[] replicas;
    private final double[] leaders;
    private final List<Double> weights;
    private final double total;

    Shares(Roster roster, List<PartitionDemand> partitions) {
        weights = weights(roster);
        total = partitions.stream()
                .mapToDouble(wanted -> (double) wanted.state().size().bytes() * wanted.replicationFactor())
                .sum();
        bytes = spread(roster, partitions, wanted -> wanted.state().size().bytes(), capacities(roster));
        replicas = spread(roster, partitions, wanted -> 1, EvenSpread.unbounded(roster.size()));
        leaders = leaders(roster, partitions);
    }

    double bytes(int broker) {
        return bytes[broker];
    }

    double replicas(int broker) {
        return replicas[broker];
    }

    double leaders(int broker) {
        return leaders[broker];
    }

    /** Returns the bytes that the broker would hold if racks did not constrain the placement. */
    double bytesWithoutRacks(int broker) {
        return total
                * weights.get(broker)
                / weights.stream().mapToDouble(weight -> weight).sum();
    }

    /** Weights the brokers by capacity, so that disks of different sizes are filled to the same fraction. */
    private static List<Double> weights(Roster roster) {
        List<Long> capacities = IntStream.range(0, roster.size())
                .mapToObj(roster::broker)
                .flatMap(broker -> broker.capacity().stream())
                .map(ByteSize::bytes)
                .toList();
        long least = capacities.stream().mapToLong(bytes -> bytes).min().orElse(0);
        long most = capacities.stream().mapToLong(bytes -> bytes).max().orElse(0);
        return capacities.size() < roster.size() || least == 0 || most < ALIKE * least
                ? EvenSpread.equalWeights(roster.size())
                : capacities.stream().map(bytes -> (double) bytes / least).toList();
    }

    private double[] spread(
            Roster roster,
            List<PartitionDemand> partitions,
            ToDoubleFunction<PartitionDemand> weight,
            List<Bound> limits) {
        double[] there = new double[roster.size()];
        double sum = 0;
        for (PartitionDemand wanted : partitions) {
            int[] kept = roster.numbers(wanted.kept());
            sum += weight.applyAsDouble(wanted) * (kept.length + wanted.open());
            for (int broker : wanted.wasThere() ? kept : new int[0]) {
                there[broker] += weight.applyAsDouble(wanted);
            }
        }
        return new EvenSpread(roster, atLeast(there, limits), rackBounds(roster, partitions, weight), weights).of(sum);
    }

    private static double[] leaders(Roster roster, List<PartitionDemand> partitions) {
        double[] there = new double[roster.size()];
        for (PartitionDemand wanted : partitions) {
            if (wanted.wasThere() && wanted.open() == 0) {
                there[roster.numbers(wanted.kept())[0]]++;
            }
        }
        List<Bound> brokers = atLeast(there, EvenSpread.unbounded(roster.size()));
        return new EvenSpread(
                        roster,
                        brokers,
                        EvenSpread.unbounded(roster.racks().size()),
                        EvenSpread.equalWeights(roster.size()))
                .of(partitions.size());
    }

    private static List<Bound> rackBounds(
            Roster roster, List<PartitionDemand> partitions, ToDoubleFunction<PartitionDemand> weight) {
        double[] byFactor = new double[roster.size() + 1];
        partitions.stream()
                .filter(wanted -> wanted.replicationFactor() <= roster.size())
                .forEach(wanted -> byFactor[wanted.replicationFactor()] += weight.applyAsDouble(wanted));
        List<Bound> bounds = new ArrayList<>();
        for (int rack = 0; rack < roster.racks().size(); rack++) {
            double least = 0;
            double most = 0;
            for (int factor = 1; factor < byFactor.length; factor++) {
                RackSpread spread = new RackSpread(roster, factor);
                least += byFactor[factor] * spread.least(rack);
                most += byFactor[factor] * spread.most(rack);
            }
            bounds.add(new Bound(least, most));
        }
        return bounds;
    }

    private static List<Bound> atLeast(double[] there, List<Bound> limits) {
        List<Bound> bounds = new ArrayList<>();
        for (int broker = 0; broker < there.length; broker++) {
            bounds.add(new Bound(there[broker], limits.get(broker).most()));
        }
        return bounds;
    }

    private static List<Bound> capacities(Roster roster) {
        List<Bound> capacities = new ArrayList<>();
        for (int broker = 0; broker < roster.size(); broker++) {
            double most = roster.broker(broker)
                    .capacity()
                    .map(ByteSize::bytes)
                    .map(Long::doubleValue)
                    .orElse(Double.MAX_VALUE);
            capacities.add(new Bound(0, most));
        }
        return capacities;
    }
}
