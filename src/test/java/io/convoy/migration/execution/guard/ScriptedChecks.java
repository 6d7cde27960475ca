package io.convoy.migration.execution.guard;

import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/** Gives the scripted checks of the Quarkus tests their steps. */
@Singleton
final class ScriptedChecks implements CheckTable {

    @Override
    public List<String> strategies() {
        return List.of();
    }

    @Override
    public List<CheckRow> rows() {
        return List.of(
                CheckRow.precondition(MandatoryPrecondition.class, CheckRow.BOTH, select(MandatoryPrecondition.STEP))
                        .with(CheckRow.Option.DESPITE_OVERRIDE),
                CheckRow.guard(ScriptedGuard.class, CheckRow.BOTH, select(ScriptedGuard.STEP)));
    }

    private static StepSelector select(Step step) {
        return StepSelector.where(
                step.toString(), position -> position.findCurrentStep().equals(Optional.of(step)));
    }
}
