package io.convoy.program.simulation.forecast;

import io.convoy.program.simulation.run.Scenario;
import java.util.List;

/**
 * Where the remaining time of a program goes, and what would shorten it most.
 *
 * @param savings up to three rules, each with the time that the program would save without it
 */
public record TimeAnalysis(List<TimeShare> shares, List<LimitCost> savings) {

    public static final TimeAnalysis NONE = new TimeAnalysis(List.of(), List.of());

    private static final int MAX_SAVINGS = 3;

    /** The checkpoint is called often, and stops the computation by throwing. */
    public static TimeAnalysis of(Scenario scenario, Runnable checkpoint) {
        return new TimeAnalysis(
                TimeShare.listOf(scenario),
                LimitCost.estimateAll(scenario, checkpoint).stream()
                        .filter(cost -> cost.sooner().toMinutes() > 0)
                        .limit(MAX_SAVINGS)
                        .toList());
    }
}
