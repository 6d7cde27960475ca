package io.convoy.simulation.search;

/** Ends a move that has broken an {@link Invariant}. */
public final class Violation extends AssertionError {

    /** The symptom of a move that has thrown, for example at a call that the simulated servers do not know. */
    static final String CRASH = "crash";

    private static final long serialVersionUID = 1;

    public final String symptom;

    Violation(String symptom, String detail) {
        super(symptom + ": " + detail);
        this.symptom = symptom;
    }
}
