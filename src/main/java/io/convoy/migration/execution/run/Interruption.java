package io.convoy.migration.execution.run;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.List;

/**
 * A reason why a step may not proceed.
 *
 * @param reason the summary for the run's state; it may reveal other clusters
 * @param objections what an operator can waive to end it
 */
public record Interruption(
        InterruptionCause cause, String reason, List<Condition> conditions, List<StepObjection> objections) {

    public Interruption(InterruptionCause cause, Condition condition) {
        this(cause, condition.text(), List.of(condition), List.of());
    }

    /** Returns the text that a handler may repeat, because it tells nothing about other clusters. */
    public String describeForOwners() {
        return conditions.stream().anyMatch(condition -> condition.audience() == Condition.Audience.FLEET)
                ? "The run is held by a rule that also covers other clusters"
                : reason;
    }
}
