package io.convoy.migration.execution.run;

import io.convoy.migration.execution.notes.StepObjection;
import java.util.List;

/**
 * A reason why a step may not proceed.
 *
 * @param objections what an operator can waive to end it
 */
public record Interruption(InterruptionCause cause, String reason, List<StepObjection> objections) {

    public Interruption(InterruptionCause cause, String reason) {
        this(cause, reason, List.of());
    }

    /** Returns the text that a handler may repeat, because it tells nothing about other clusters. */
    public String describeForOwners() {
        return cause == InterruptionCause.SCHEDULE ? "The run is held, or outside its windows" : reason;
    }
}
