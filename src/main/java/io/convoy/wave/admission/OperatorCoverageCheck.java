package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import java.util.Optional;

/** Detects plans that would wait forever because no operator has the permission that they need. */
public interface OperatorCoverageCheck {

    /**
     * Returns which part of the cluster's plan no operator can handle and how to fix that, or empty if all parts are
     * covered.
     */
    Optional<String> findMissingOperators(ClusterName cluster);
}
