package io.convoy.simulation.forecast;

import io.convoy.program.decide.Roster;
import io.convoy.program.model.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A priority rule for list scheduling (Kolisch 1996). A cluster goes earlier the longer its migration takes, the more
 * it uses of contended limits, and if windows restrict it.
 *
 * @param shareExponent the weight of a cluster's share of the limits; 0 ignores it
 * @param demandExponent how much more a limit counts if demand for it is high
 * @param windowFactor the factor applied to the duration of a cluster with windows or freezes
 */
record OrderRule(double taking, double demand, double windowed) {

    static List<OrderRule> all() {
        List<OrderRule> rules = new ArrayList<>();
        for (double windowed : new double[] {1, 3, 1000}) {
            rules.add(new OrderRule(0, 0, windowed));
            for (double demand : new double[] {1, 4}) {
                rules.add(new OrderRule(0.5, demand, windowed));
                rules.add(new OrderRule(1, demand, windowed));
            }
        }
        return rules;
    }

    /** Returns the priority of each cluster, in roster order. The highest priority goes first. */
    double[] priorities(Roster roster) {
        Map<String, Double> wanted = wanted(roster);
        double most = wanted.values().stream().mapToDouble(work -> work).max().orElse(1);
        return roster.members().stream()
                .mapToDouble(member -> seconds(member)
                        * (member.open().isAlways() ? 1 : windowed)
                        * Math.pow(taken(roster.parts(member), wanted, most), taking))
                .toArray();
    }

    private double taken(Map<String, Double> parts, Map<String, Double> wanted, double most) {
        return parts.entrySet().stream()
                .mapToDouble(part -> part.getValue() * Math.pow(wanted.getOrDefault(part.getKey(), 0.0) / most, demand))
                .sum();
    }

    /** Returns for how many seconds each limit would be fully used if nothing else delayed any cluster. */
    private static Map<String, Double> wanted(Roster roster) {
        Map<String, Double> wanted = new HashMap<>();
        for (Member member : roster.members()) {
            roster.parts(member).forEach((limit, part) -> wanted.merge(limit, part * seconds(member), Double::sum));
        }
        return wanted;
    }

    private static double seconds(Member member) {
        return Math.max(1, member.subject().expected().toSeconds());
    }
}
