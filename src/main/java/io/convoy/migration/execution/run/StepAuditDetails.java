package io.convoy.migration.execution.run;

import io.convoy.migration.plan.model.CopySteps;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.Map;
import java.util.TreeMap;

/** The details of the audit entry {@code step.begun}, from which the history check judges windows and limits. */
public final class StepAuditDetails {

    private StepAuditDetails() {}

    /**
     * Returns a modifiable map. {@code expected} and {@code longest} are the step's expected and 90th-percentile durations
     * in seconds. {@code passesReturn} marks the step after which the run cannot be rolled back, and {@code copy} a step
     * that a copy window allows.
     */
    public static Map<String, Object> describeStart(UpcomingStep upcoming, int attempt) {
        PlannedStep step = upcoming.planned();
        Map<String, Object> details = new TreeMap<>(Map.of(
                "step", step.id().value(),
                "direction", upcoming.direction().name(),
                "attempt", attempt,
                "interruptible", step.apply().canBeInterrupted(),
                "passesReturn", upcoming.passesPointOfNoReturn(),
                "expected", step.expected().toSeconds(),
                "longest", upcoming.longest().toSeconds()));
        if (CopySteps.includes(step)) {
            details.put("copy", true);
        }
        return details;
    }
}
