package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import java.util.Optional;

/**
 * Detects plans whose runs would wait forever, because they need an operator's action and no operator has the
 * permission for it.
 */
public interface OperatorCoverageCheck {

    /**
     * Describes a part of the cluster's plan for which no operator has the required permission, and how to fix that.
     * The result is empty if there is no such part.
     */
    Optional<String> findMissingOperators(ClusterName cluster);
}
