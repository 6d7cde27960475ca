package io.convoy.execution.run;

import io.convoy.base.RunId;

/** Thrown when a worker tries to write a run that has been written since the worker read it. */
public final class StaleEpochException extends RuntimeException {

    public StaleEpochException(RunId run, long epoch) {
        super("Run " + run + " has moved on since epoch " + epoch + "; this worker's write is refused");
    }
}
