package io.convoy.migration.plan.model;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/** The immutable steps of a {@link ChangePlan}. The list caches their outline, because a record has no field to spare. */
final class OutlinedSteps extends AbstractList<PlannedStep> implements RandomAccess {

    private final List<PlannedStep> steps;
    private volatile @Nullable PlanOutline outline;

    private OutlinedSteps(List<PlannedStep> steps) {
        this.steps = List.copyOf(steps);
    }

    static OutlinedSteps copyOf(List<PlannedStep> steps) {
        return steps instanceof OutlinedSteps outlined ? outlined : new OutlinedSteps(steps);
    }

    PlanOutline outline() {
        PlanOutline known = outline;
        if (known == null) {
            known = new PlanOutline(steps);
            outline = known;
        }
        return known;
    }

    @Override
    public PlannedStep get(int index) {
        return steps.get(index);
    }

    @Override
    public int size() {
        return steps.size();
    }
}
