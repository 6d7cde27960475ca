package io.convoy.execution.run;

import java.util.Optional;

/**
 * The state that a handler stores between the polls of one step. It is saved with the outcome of each poll, whatever
 * that is, and passed to the next poll, even in another attempt or on another instance. It is deleted when the step is
 * done. A crash during a poll loses that poll's changes, so correctness must not depend on anything that cannot also be
 * read from the cluster.
 */
public final class StepMemory<M extends Record> {

    private Optional<M> known;

    public StepMemory(Optional<M> known) {
        this.known = known;
    }

    /** Returns the stored value. It is empty in the first poll and after {@link #clear}. */
    public Optional<M> known() {
        return known;
    }

    /** Replaces the stored value. */
    public void keep(M toRemember) {
        known = Optional.of(toRemember);
    }

    public void forget() {
        known = Optional.empty();
    }
}
