package io.convoy.hooks.freeze;

import io.convoy.base.RunId;

/** Knows where the run that owns a freeze stands. The monitor does what a step that was overridden or abandoned has left undone. */
public interface FreezeOwner {

    /** False once the run has ended or has passed the step that releases the freeze. */
    boolean stillNeeds(RunId run);

    /** Whether the run has gone on to the steps that rely on the freeze. */
    default boolean isPastFreezeStep(RunId run) {
        return false;
    }
}
