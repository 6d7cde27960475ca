package io.convoy.execution.run;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.RunId;
import java.time.Instant;

/**
 * One execution of an approved plan.
 *
 * @param wave the name of the wave to which the run belongs
 * @param epoch the version for optimistic locking; it increases with every write, and a write based on an older value
 *     is rejected
 */
public record Run(
        RunId id,
        ClusterName cluster,
        String wave,
        int planRevision,
        Digest planDigest,
        RunState state,
        long epoch,
        Instant createdAt,
        Instant changedAt,
        Actor startedBy) {

    Run in(RunState nextState) {
        return new Run(id, cluster, wave, planRevision, planDigest, nextState, epoch, createdAt, changedAt, startedBy);
    }
}
