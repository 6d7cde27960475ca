package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import java.util.Optional;

/**
 * Detects plans whose runs would wait forever, because they need an operator's action and no operator has the
 * permission for it.
 */
public interface OperatorCoverageCheck {

    /**
     * Checks that each operator action in the cluster's plan can be performed by at least one operator with the
     * required permission. Returns a description of a missing permission with the remedy, or empty if none is missing.
     */
    Optional<String> findMissingOperators(ClusterName cluster);
}
