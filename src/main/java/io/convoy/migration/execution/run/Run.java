package io.convoy.migration.execution.run;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunConditions;
import java.time.Instant;
import java.util.List;

/**
 * One execution of an approved migration plan on one cluster.
 *
 * @param wave the name of the wave, a group of clusters that are migrated together, to which the run belongs
 * @param planDigest the hash of the plan that the run executes; an approved amendment changes it
 * @param epoch the version for optimistic locking; it increases with every write, and a write based on an older value
 *     is rejected
 * @param conditions what is wrong with the run; they are stored with each write of its state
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
        Actor startedBy,
        RunConditions conditions) {

    /** Creates a run that has not been observed. */
    public Run(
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
        this(
                id,
                cluster,
                wave,
                planRevision,
                planDigest,
                state,
                epoch,
                createdAt,
                changedAt,
                startedBy,
                RunConditions.NONE);
    }

    /** Returns a copy with everything that the source has found now, in place of its earlier report. */
    public Run withConditions(RunConditions.Source source, List<Condition> found, Instant now) {
        return new Run(
                id,
                cluster,
                wave,
                planRevision,
                planDigest,
                state,
                epoch,
                createdAt,
                changedAt,
                startedBy,
                conditions.withReport(source, found, now));
    }

    /** Returns the run after a write of its state: with the next epoch, and the conditions that still apply. */
    public Run advanceTo(RunState next, Instant now) {
        boolean isSameStep = next instanceof RunState.Active after
                && (!(state instanceof RunState.Active before)
                        || (before.step() == after.step() && before.direction() == after.direction()));
        RunConditions remaining = conditions.retain(source -> switch (source) {
            case DRIFT -> next instanceof RunState.NeedsAttention;
            case ADMISSION -> isSameStep && next.isDriven();
            case STEP -> isSameStep;
            case WATCHERS -> !next.isFinal();
        });
        return new Run(
                id, cluster, wave, planRevision, planDigest, next, epoch + 1, createdAt, now, startedBy, remaining);
    }
}
