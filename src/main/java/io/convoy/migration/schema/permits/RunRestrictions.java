package io.convoy.migration.schema.permits;

import io.convoy.common.base.ClusterName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Determines whether the current step of a cluster's run rules out schema changes. */
public interface RunRestrictions {

    /**
     * Returns why the current step of the cluster's run, or a repair, rules out schema changes.
     * Joins the caller's transaction.
     */
    Optional<Restriction> findRestriction(ClusterName cluster);

    /**
     * Why a run rules out schema changes.
     *
     * @param nextGap present if the run is streaming data and will pause for schema changes
     * @param isRemoval whether nodes are leaving. That has no gaps, but the jobs that it refuses are served by the next one.
     */
    record Restriction(String reason, Optional<NextGap> nextGap, boolean isRemoval) {

        public Restriction(String reason, Optional<NextGap> nextGap) {
            this(reason, nextGap, false);
        }
    }

    /**
     * The next gap in a run's schema freeze.
     *
     * @param isExpected false if the plan expects the copy to end within one freeze
     */
    record NextGap(Instant dueAt, boolean isExpected) {}

    /**
     * Lists the clusters with an active run, even if that run cannot be read, and those with an unfinished repair after one.
     */
    List<ClusterName> listClustersWithRuns();
}
