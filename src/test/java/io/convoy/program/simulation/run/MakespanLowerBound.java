package io.convoy.program.simulation.run;

import io.convoy.program.rules.model.LimitBound;
import io.convoy.program.rules.model.LimitMeasure;
import io.convoy.program.rules.model.ProgramMember;
import java.time.Duration;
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
final class MakespanLowerBound {

    private MakespanLowerBound() {}

    static long computeSeconds(Scenario scenario) {
        double longestMigration = 0;
        Map<String, Double> workByLimit = new HashMap<>();
        List<LimitBound> bounds = scenario.roster().program().limits().bounds();
        for (ProgramMember member : scenario.roster().members()) {
            if (bounds.stream().anyMatch(bound -> usageOf(bound, member) > bound.max())) {
                continue;
            }
            double seconds = scenario.schedules().get(member.place()).steps().stream()
                    .map(step -> step.expected())
                    .reduce(Duration.ZERO, Duration::plus)
                    .toSeconds();
            longestMigration = Math.max(longestMigration, seconds);
            for (LimitBound bound : bounds) {
                for (String value : member.subject().traits().valuesIn(bound.dimension())) {
                    double limitSeconds = usageOf(bound, member) * seconds / bound.max();
                    workByLimit.merge(bound + value, limitSeconds, Double::sum);
                }
            }
        }
        double maxLimitSeconds = workByLimit.values().stream()
                .mapToDouble(Double::doubleValue)
                .max()
                .orElse(0);
        return Math.round(Math.max(longestMigration, maxLimitSeconds));
    }

    private static double usageOf(LimitBound bound, ProgramMember member) {
        return bound.measure() == LimitMeasure.NODES ? member.subject().nodes() : 1;
    }
}
