package io.convoy.kafka.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * Distributes an amount over brokers as evenly as their bounds allow, by water-filling: every broker is filled to the
 * same level unless its own bound or its rack's bound prevents it. Amounts are treated as divisible, so no real
 * placement is more even.
 *
 * @param weights the relative size of each broker, at least 1
 */
record EvenSpread(Roster roster, List<Bound> brokers, List<Bound> racks, List<Double> weights) {

    private static final int HALVINGS = 80;

    /** The minimum and the maximum amount for one broker or rack. */
    record Bound(double least, double most) {

        static final Bound NONE = new Bound(0, Double.MAX_VALUE);

        double clamp(double amount) {
            return Math.max(least, Math.min(amount, most));
        }
    }

    /** Returns each broker's share of the total, by broker index. */
    double[] of(double total) {
        double[] shares = new double[roster.size()];
        double level = level(total, this::allRacks);
        for (int rack = 0; rack < racks.size(); rack++) {
            List<Integer> members = roster.members(rack);
            double inner = level(amount(rack, level), water -> filled(members, water));
            members.forEach(broker -> shares[broker] = brokers.get(broker).clamp(inner * weights.get(broker)));
        }
        return shares;
    }

    private double allRacks(double level) {
        double sum = 0;
        for (int rack = 0; rack < racks.size(); rack++) {
            sum += amount(rack, level);
        }
        return sum;
    }

    private double amount(int rack, double level) {
        return racks.get(rack).clamp(filled(roster.members(rack), level));
    }

    private double filled(List<Integer> members, double level) {
        double sum = 0;
        for (int broker : members) {
            sum += brokers.get(broker).clamp(level * weights.get(broker));
        }
        return sum;
    }

    private static double level(double amount, DoubleUnaryOperator filled) {
        double low = 0;
        double high = amount;
        for (int i = 0; i < HALVINGS; i++) {
            double middle = (low + high) / 2;
            if (filled.applyAsDouble(middle) < amount) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    /** Returns the weights for {@code count} brokers of equal size. */
    static List<Double> equalWeights(int count) {
        return java.util.Collections.nCopies(count, 1.0);
    }

    /** Returns a mutable list of {@code count} bounds that impose no limit. */
    static List<Bound> unbounded(int count) {
        return new ArrayList<>(java.util.Collections.nCopies(count, Bound.NONE));
    }
}
