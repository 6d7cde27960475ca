package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import java.util.Comparator;
import java.util.List;

/** What a kind of step must check or record before a gap, beyond the nodes' own reports of their streams. */
public interface GapCheck {

    /**
     * Returns false if the step is of this check's kind, and may stream before its handler is called again. Otherwise it
     * has recorded in the context's notes whatever the handler must then know about the gap.
     */
    boolean prepareGap(Step step, StepContext context);

    /** Returns true for a check that may record a gap only after all others have agreed to it. */
    default boolean isLast() {
        return false;
    }

    static boolean prepareAll(List<GapCheck> checks, Position position, StepContext context) {
        return position.findCurrentStep().stream().allMatch(step -> checks.stream()
                .sorted(Comparator.comparing(GapCheck::isLast))
                .allMatch(check -> check.prepareGap(step, context)));
    }
}
