package io.convoy.execution.steps;

import io.convoy.base.ClusterName;
import io.convoy.execution.guard.StepPrecondition;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import io.convoy.hooks.freeze.FreezeProgress;
import io.convoy.hooks.freeze.SchemaFreezes;
import io.convoy.hooks.permits.Permit;
import io.convoy.hooks.permits.SchemaPermits;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Delays a step that needs a stable schema (see {@link SchemaWindows}) while a client job still holds a permit, which
 * is a time-limited right to change the schema. No new permit can be granted after this check: the step's attempt is
 * already committed, so {@link ActiveRunRestrictions} rejects requests.
 */
@Singleton
class OpenPermitsPrecondition implements StepPrecondition {

    private final SchemaFreezes freezes;
    private final SchemaPermits permits;

    OpenPermitsPrecondition(SchemaFreezes freezes, SchemaPermits permits) {
        this.freezes = freezes;
        this.permits = permits;
    }

    /**
     * Returns a waiting outcome while a permit is open, if the run is streaming data under a schema freeze or is
     * removing a datacenter. In the first case it also requests the freeze, which is idempotent. The argument {@code
     * true} says that the current step has begun, because its attempt is already stored.
     */
    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        ClusterName cluster = context.cluster().name();
        if (SchemaWindows.reliesOnFreeze(position)) {
            // The schema freeze normally exists already. It is missing only if an operator skipped the step that sets
            // it; a background job then enforces it on the reachable nodes.
            freezes.requestFreeze(cluster, context.run(), "Run " + context.run() + " streams data to a new datacenter");
        } else if (!SchemaWindows.isDatacenterLeaving(position, true)) {
            return Optional.empty();
        }
        List<Permit> openPermits = permits.listOpenAfterPendingGrants(cluster);
        if (openPermits.isEmpty()) {
            return Optional.empty();
        }
        // A client's permit to change the schema may last longer than the step's time limit. NeedsOperator is returned
        // because, unlike Waiting, it does not count against that limit.
        return Optional.of(Outcome.NeedsOperator.of(
                new FreezeProgress.WaitingForPermits(openPermits).describe(),
                List.of(
                        "The run continues by itself. To end a permit whose job has stopped, send DELETE /api/v1/clusters/"
                                + cluster + "/schema-permits/"
                                + openPermits.get(0).id()),
                FreezeSchemaHandler.POLL_INTERVAL));
    }
}
