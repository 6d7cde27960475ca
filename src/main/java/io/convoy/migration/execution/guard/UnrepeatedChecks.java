package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import java.util.Optional;

/**
 * Describes the data loss that an operator risks by skipping a verification step. It covers only the checks that no
 * {@link DeletionGuard} repeats later. To mark such a step as done by hand, the operator must explicitly accept the
 * loss.
 */
public final class UnrepeatedChecks {

    private UnrepeatedChecks() {}

    public static Optional<StepObjection> findRisk(Step step) {
        return step.traits()
                .find(StepTrait.LossIfSkipped.class)
                .map(loss -> StepObjection.loss(loss.type(), loss.name(), loss.detail()));
    }
}
