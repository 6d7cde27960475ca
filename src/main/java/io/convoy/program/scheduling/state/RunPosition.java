package io.convoy.program.scheduling.state;

import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport.StepReport;
import java.util.List;

/**
 * How far an active run has come.
 *
 * @param step the one-based number of the current step
 * @param steps the number of steps in the plan
 * @param phase the phase of the current step
 * @param title the title of the current step
 * @param fraction the completed share of the plan's expected duration, from 0 to 1; it falls during a rollback
 */
public record RunPosition(int step, int steps, String phase, String title, double fraction) {

    static RunPosition of(RunState.Active state, List<StepReport> steps) {
        StepReport current = steps.get(state.step());
        double stepFraction = state.direction() == RunState.Direction.BACK
                ? 0
                : current.attempts().stream().reduce((earlier, later) -> later).stream()
                        .flatMap(attempt -> attempt.progress().stream())
                        .mapToDouble(progress -> progress.fraction().orElse(0))
                        .max()
                        .orElse(0);
        double done = steps.stream()
                        .limit(state.step())
                        .mapToDouble(RunPosition::weightOf)
                        .sum()
                + stepFraction * weightOf(current);
        return new RunPosition(
                state.step() + 1,
                steps.size(),
                current.planned().phase(),
                state.direction().selectTitle(current.planned()),
                done / steps.stream().mapToDouble(RunPosition::weightOf).sum());
    }

    /** Steps without an expected duration count as a millisecond, so that the total is never zero. */
    private static double weightOf(StepReport step) {
        return Math.max(1, step.planned().expected().toMillis());
    }

    /** Returns the fraction in whole percent, rounded down so that only a finished run shows 100. */
    public int percent() {
        return (int) (fraction * 100);
    }
}
