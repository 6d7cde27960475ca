package io.convoy.api.runs;

import io.convoy.api.http.CallerPermissions;
import io.convoy.execution.run.Run;
import java.time.Instant;

/**
 * One row of the list of runs. A run is one execution of a cluster's migration plan.
 *
 * @param wave the group of clusters with which this cluster migrates
 * @param state PENDING, RUNNING, WAITING, PAUSED, ROLLING_BACK, NEEDS_ATTENTION, SUCCEEDED, ROLLED_BACK or ABANDONED
 * @param reason an explanation of the state; may be empty
 */
public record RunSummary(
        String id,
        String cluster,
        String wave,
        String state,
        String reason,
        int planRevision,
        String planDigest,
        String startedBy,
        Instant createdAt,
        Instant changedAt) {

    static RunSummary of(Run run, CallerPermissions permissions) {
        return new RunSummary(
                run.id().toString(),
                run.cluster().value(),
                run.wave(),
                run.state().word(),
                permissions.redactReason(run.state().reason()),
                run.planRevision(),
                run.planDigest().value(),
                run.startedBy().name(),
                run.createdAt(),
                run.changedAt());
    }
}
