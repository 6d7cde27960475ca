package io.convoy.hooks.permits;

import io.convoy.base.ClusterName;
import java.util.Optional;

/** Determines whether the current step of a cluster's run rules out schema changes. */
public interface RunRestrictions {

    /** Returns why no permit may be granted; empty if no run objects. Joins the caller's transaction. */
    Optional<String> findReason(ClusterName cluster);
}
