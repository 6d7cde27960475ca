package io.convoy.migration.execution.run;

import io.convoy.migration.execution.notes.StepObjection;

/**
 * Marks the progress of a client gate that is closed because one of its proofs does not hold.
 *
 * @param proof the name of that proof, or empty if a precondition has kept the proofs from being checked
 * @param wasOpen whether the gate has been open before, so that clients may already have moved or stopped
 */
public record GateClosure(String proof, boolean wasOpen) {

    public static GateClosure ofPrecondition(boolean wasOpen) {
        return new GateClosure("", wasOpen);
    }

    public boolean hasProof() {
        return !proof.isEmpty();
    }

    /** Returns the objection that an operator waives to leave the proof out of the run. */
    public StepObjection toObjection() {
        return StepObjection.waivable("proof", proof, "Client gates stay closed while this check does not pass");
    }
}
