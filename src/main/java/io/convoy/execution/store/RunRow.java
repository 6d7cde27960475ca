package io.convoy.execution.store;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.RunId;
import io.convoy.execution.run.Run;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;

/** A row of {@code run}. */
@Entity
@Table(name = "run")
class RunRow {

    @Id
    UUID id;

    @Column
    String cluster;

    @Column
    String wave;

    @Column(name = "plan_revision")
    int planRevision;

    @Column(name = "plan_digest")
    String planDigest;

    @Column
    String state;

    @Column
    int step;

    @Column
    String direction;

    @Column(name = "wait_until")
    @Nullable
    Instant waitUntil;

    @Column
    String reason;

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

    @Column
    @Nullable
    String request;

    @Column(name = "requested_by")
    @Nullable
    String requestedBy;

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
                new Actor(startedBy));
    }
}
