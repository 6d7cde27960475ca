package io.convoy.program.simulation.run;

import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.selection.SchedulingSubject;
import java.time.Duration;
import java.util.List;

/**
 * The steps of one cluster's simulated migration, and its position in them.
 *
 * @param currentIndex the index of the current step; 0 if nothing has started
 * @param elapsed the time since the current step started; zero if it has not
 */
public record StepSchedule(List<EstimatedStep> steps, int currentIndex, Duration elapsed) {

    public StepSchedule {
        steps = List.copyOf(steps);
        if (currentIndex < 0 || currentIndex >= steps.size()) {
            throw new IllegalArgumentException("A schedule of " + steps.size() + " steps has no step " + currentIndex);
        }
    }

    public static StepSchedule of(List<EstimatedStep> steps) {
        return new StepSchedule(steps, 0, Duration.ZERO);
    }

    public static StepSchedule withoutPlan(SchedulingSubject subject) {
        return of(subject.estimate().listTypicalSteps());
    }

    public static StepSchedule ofPlan(List<PlannedStep> steps, SchedulingSubject subject) {
        return of(EstimatedStep.listOf(steps, subject.estimate().gates()));
    }

    /**
     * Returns a copy whose current step is the one at {@code index}, which has already been running for {@code
     * newElapsed}.
     */
    public StepSchedule withPosition(int index, Duration newElapsed) {
        return new StepSchedule(steps, index, newElapsed);
    }

    public boolean hasBegunCurrentStep() {
        return !elapsed.isZero();
    }

    /**
     * Returns whether this schedule and {@code other} differ at most in how long their current step has been running.
     */
    public boolean isAtSameStepAs(StepSchedule other) {
        return currentIndex == other.currentIndex
                && hasBegunCurrentStep() == other.hasBegunCurrentStep()
                && steps.equals(other.steps);
    }
}
