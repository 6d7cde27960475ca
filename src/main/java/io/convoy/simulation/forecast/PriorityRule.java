package io.convoy.simulation.forecast;

import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.model.ProgramMember;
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
record PriorityRule(double shareExponent, double demandExponent, double windowFactor) {

    static List<PriorityRule> all() {
        List<PriorityRule> rules = new ArrayList<>();
        for (double windowFactor : new double[] {1, 3, 1000}) {
            rules.add(new PriorityRule(0, 0, windowFactor));
            for (double demandExponent : new double[] {1, 4}) {
                rules.add(new PriorityRule(0.5, demandExponent, windowFactor));
                rules.add(new PriorityRule(1, demandExponent, windowFactor));
            }
        }
        return rules;
    }

    /** Returns the priority of each cluster, in roster order. The highest priority goes first. */
    double[] computePriorities(ProgramRoster roster) {
        Map<String, Double> limitDemand = demandByLimit(roster);
        double maxDemand = limitDemand.values().stream()
                .mapToDouble(seconds -> seconds)
                .max()
                .orElse(1);
        return roster.members().stream()
                .mapToDouble(member -> expectedSeconds(member)
                        * (member.open().isAlways() ? 1 : windowFactor)
                        * Math.pow(
                                weightedLimitShare(roster.limitFractionsOf(member), limitDemand, maxDemand),
                                shareExponent))
                .toArray();
    }

    private double weightedLimitShare(
            Map<String, Double> limitShares, Map<String, Double> limitDemand, double maxDemand) {
        return limitShares.entrySet().stream()
                .mapToDouble(share -> share.getValue()
                        * Math.pow(limitDemand.getOrDefault(share.getKey(), 0.0) / maxDemand, demandExponent))
                .sum();
    }

    /** Returns for how many seconds each limit would be fully used if nothing else delayed any cluster. */
    private static Map<String, Double> demandByLimit(ProgramRoster roster) {
        Map<String, Double> limitDemand = new HashMap<>();
        for (ProgramMember member : roster.members()) {
            roster.limitFractionsOf(member)
                    .forEach((limit, share) -> limitDemand.merge(limit, share * expectedSeconds(member), Double::sum));
        }
        return limitDemand;
    }

    private static double expectedSeconds(ProgramMember member) {
        return Math.max(1, member.subject().expected().toSeconds());
    }
}
