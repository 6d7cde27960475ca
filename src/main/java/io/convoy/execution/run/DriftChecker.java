package io.convoy.execution.run;

import io.convoy.base.RunId;
import java.util.List;

/** Checks a run's cluster for drift on demand. Irreversible steps use it before they act. */
public interface DriftChecker {

    /**
     * Reads the cluster now and returns the drift that no operator has accepted. Throws an exception if the cluster
     * cannot be read.
     */
    List<Difference> findUnacceptedDrift(RunId run);
}
