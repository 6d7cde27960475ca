package io.convoy.migration.execution.store;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Run;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;

/** The stored state of a run, which is one execution of an approved migration plan on one cluster. */
@Entity
@Table(name = "run")
class RunRow {

    @Id
    UUID id;

    @Column
    String cluster;

    /** The name of the wave, a group of clusters that are migrated together, to which the run belongs. */
    @Column
    String wave;

    @Column(name = "plan_revision")
    int planRevision;

    /** The hash of the plan that was approved. */
    @Column(name = "plan_digest")
    String planDigest;

    /** The name of the run's state, such as {@code RUNNING} or {@code NEEDS_ATTENTION}. */
    @Column
    String state;

    /** The index in the plan of the current or next step; 0 if the run has not started or has ended. */
    @Column
    int step;

    /** {@code FORWARD}, or {@code BACK} during a rollback. */
    @Column
    String direction;

    /** When a {@code WAITING} run is polled again; null in other states. */
    @Column(name = "wait_until")
    @Nullable
    Instant waitUntil;

    /** Why the run is in its state; empty if that needs no explanation. */
    @Column
    String reason;

    /** The optimistic-locking version, which increases with every write of the state. */
    @Column
    long epoch;

    @Column(name = "created_at")
    Instant createdAt;

    @Column(name = "changed_at")
    Instant changedAt;

    @Column(name = "started_by")
    String startedBy;

    /**
     * The changes made to the cluster outside this run that have been detected but not yet reported to the operator, as
     * JSON.
     */
    @Column
    @ColumnTransformer(write = "cast(? as json)")
    String differences = DifferenceJsonCodec.EMPTY_LIST;

    /**
     * An operator's pending request, a {@code RunRequest.Kind}, which the next poll applies; null if there is
     * none.
     */
    @Column
    @Nullable
    String request;

    @Column(name = "requested_by")
    @Nullable
    String requestedBy;

    /** When the run, a rehearsal, was reset; null for any other run. Only {@link RehearsalRunStore} writes it. */
    @Column(name = "reset_at", insertable = false, updatable = false)
    @Nullable
    Instant resetAt;

    /** The JSON of {@link StoredConditions}; null if no source has reported. */
    @Column
    @Nullable
    String conditions;

    protected RunRow() {}

    RunRow(Run run) {
        StateColumns columns = StateColumns.of(run.state());
        id = run.id().value();
        cluster = run.cluster().value();
        wave = run.wave();
        planRevision = run.planRevision();
        planDigest = run.planDigest().value();
        state = columns.stateName();
        step = columns.step();
        direction = columns.direction();
        waitUntil = columns.waitUntil();
        reason = columns.reason();
        epoch = run.epoch();
        createdAt = run.createdAt();
        changedAt = run.changedAt();
        startedBy = run.startedBy().name();
        conditions = StoredConditions.write(run);
    }

    Run toRun() {
        return new Run(
                new RunId(id),
                new ClusterName(cluster),
                wave,
                planRevision,
                new Digest(planDigest),
                new StateColumns(state, step, direction, waitUntil, reason).toRunState(),
                epoch,
                createdAt,
                changedAt,
                new Actor(startedBy),
                StoredConditions.read(conditions, epoch));
    }
}
