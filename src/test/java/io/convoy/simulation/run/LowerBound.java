package io.convoy.simulation.run;

import io.convoy.program.model.Bound;
import io.convoy.program.model.Measure;
import io.convoy.program.model.Member;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes a lower bound for the length of any schedule, in seconds. It is the maximum of the longest migration and,
 * for each limit, the work under that limit (duration × usage) divided by the limit.
 *
 * <p>Windows are ignored, so the true bound may be higher. A cluster that exceeds a limit on its own never migrates and
 * is not counted.
 */
final class LowerBound {

    private LowerBound() {}

    static long of(Scenario scenario) {
        double longest = 0;
        Map<String, Double> energies = new HashMap<>();
        List<Bound> bounds = scenario.roster().program().limits().bounds();
        for (Member member : scenario.roster().members()) {
            if (bounds.stream().anyMatch(bound -> taken(bound, member) > bound.most())) {
                continue;
            }
            double seconds = scenario.courses().get(member.place()).expected().toSeconds();
            longest = Math.max(longest, seconds);
            for (Bound bound : bounds) {
                for (String value : member.subject().traits().in(bound.by())) {
                    double part = taken(bound, member) * seconds / bound.most();
                    energies.merge(bound + value, part, Double::sum);
                }
            }
        }
        double most = energies.values().stream()
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(0);
        return Math.round(Math.max(longest, most));
    }

    private static double taken(Bound bound, Member member) {
        return bound.measure() == Measure.NODES ? member.subject().nodes() : 1;
    }
}
