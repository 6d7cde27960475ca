package io.convoy.api.plans;

import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanHeader;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Where a cluster stands in the review of its plan. */
public enum ReviewState {
    /** The latest plan awaits its approval. */
    WAITING("To review"),
    /** A plan is approved, but a newer revision or an open comment keeps the cluster from starting. */
    WITHHELD("Start withheld"),
    /** The latest plan has a blocking finding. */
    BLOCKED("Blocked"),
    UNPLANNED("No plan"),
    APPROVED("Approved"),
    /** The cluster is being migrated, or its run has succeeded or been abandoned and no plan was created since. */
    STARTED("Started");

    private final String label;

    ReviewState(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }

    /** Returns the state as it is written in a query. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a planner or a reviewer must act before the cluster can start. */
    public boolean needsAction() {
        return this != APPROVED && this != STARTED;
    }

    static ReviewState of(
            Optional<PlanHeader> latest, Optional<Approval> approval, boolean hasObjection, Optional<Run> run) {
        if (latest.isEmpty()) {
            return UNPLANNED;
        }
        if (run.filter(latestRun -> !latestRun.state().isFinal()).isPresent()) {
            return STARTED;
        }
        Optional<Instant> end = findEndForGood(run, approval);
        if (end.filter(instant -> !latest.get().createdAt().isAfter(instant)).isPresent()) {
            return STARTED;
        }
        if (approval.isPresent() && end.isEmpty()) {
            return hasObjection ? WITHHELD : APPROVED;
        }
        return latest.get().blocked() ? BLOCKED : WAITING;
    }

    /**
     * Returns when the run ended, provided that the cluster needs a new approval to start again. The result is empty if
     * the run was rolled back, because it can then be retried with the same approval, or if a plan was approved after
     * the run ended.
     */
    private static Optional<Instant> findEndForGood(Optional<Run> endedRun, Optional<Approval> approval) {
        return endedRun.filter(run -> !(run.state() instanceof RunState.RolledBack))
                .map(Run::changedAt)
                .filter(end ->
                        approval.filter(active -> active.at().isAfter(end)).isEmpty());
    }
}
