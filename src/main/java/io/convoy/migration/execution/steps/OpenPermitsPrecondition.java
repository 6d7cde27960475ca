package io.convoy.migration.execution.steps;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.schema.freeze.FreezeProgress;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaPermits;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Delays a step that needs a stable schema (see {@link SchemaWindows}) while a client job still holds a permit, which
 * is a time-limited right to change the schema. Only existing permits matter: {@link ActiveRunRestrictions} refuses new
 * ones from the moment the step's attempt is stored, which is before this check.
 */
@Singleton
class OpenPermitsPrecondition implements StepPrecondition {

    private final SchemaFreezes freezes;
    private final SchemaPermits permits;
    private final FreezeGaps gaps;

    OpenPermitsPrecondition(SchemaFreezes freezes, SchemaPermits permits, FreezeGaps gaps) {
        this.freezes = freezes;
        this.permits = permits;
        this.gaps = gaps;
    }

    /**
     * Makes the step wait while a client job holds a permit to change the schema. This applies only while the run
     * streams data under a schema freeze or removes a datacenter. While streaming, this method also requests the
     * freeze, which is idempotent.
     *
     * <p>{@code isDatacenterLeaving} is told that the current step has begun ({@code true}), because the step's attempt
     * is already stored.
     */
    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        ClusterName cluster = context.cluster().name();
        if (SchemaWindows.reliesOnFreeze(position)) {
            Optional<Outcome> gap = gaps.keepGapOpen(position, context);
            if (gap.isPresent()) {
                return gap;
            }
            // The freeze exists already, unless a gap has ended or an operator has skipped the step that sets it. In
            // the latter case, a background job enforces it on the reachable nodes.
            freezes.requestFreeze(cluster, context.run(), "Run " + context.run() + " streams data to a new datacenter");
        } else if (!SchemaWindows.isDatacenterLeaving(position, true)) {
            return Optional.empty();
        }
        List<Permit> openPermits = permits.listOpenAfterPendingGrants(cluster);
        if (openPermits.isEmpty()) {
            return gaps.beginFreeze(position, context);
        }
        // A client's permit to change the schema may last longer than the step's time limit.
        String detail = new FreezeProgress.WaitingForPermits(openPermits).describe()
                + ". The run continues by itself. To end a permit whose job has stopped, send DELETE /api/v1/clusters/"
                + cluster + "/schema-permits/" + openPermits.get(0).id();
        return Optional.of(new Outcome.Waiting(Progress.unmeasured(detail), FreezeSchemaHandler.POLL_INTERVAL, true)
                .addCondition(RunCode.SCHEMA_PERMIT_OPEN.toCondition(detail)));
    }
}
