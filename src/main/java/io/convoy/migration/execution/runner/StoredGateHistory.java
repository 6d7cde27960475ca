package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.inject.Singleton;

/** Reads the attempts instead of the run's position, because an amendment can insert steps before an open gate. */
@Singleton
final class StoredGateHistory implements GateHistory {

    private final RunService runs;

    StoredGateHistory(RunService runs) {
        this.runs = runs;
    }

    @Override
    public boolean mayHaveOpened(StepContext context) {
        return !context.notes().isComplete()
                || runs.createReport(context.run()).steps().stream()
                        .anyMatch(step -> !step.attempts().isEmpty()
                                && ClientGate.ofStep(step.planned()).isPresent());
    }
}
