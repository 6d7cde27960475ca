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
 * Delays a step inside one of the {@link SchemaWindows} while a permit is open. The step's attempt is committed before
 * this check, so {@link ActiveRunRestrictions} already rejects new permits.
 */
@Singleton
class OpenPermitsPrecondition implements StepPrecondition {

    private final SchemaFreezes freezes;
    private final SchemaPermits permits;

    OpenPermitsPrecondition(SchemaFreezes freezes, SchemaPermits permits) {
        this.freezes = freezes;
        this.permits = permits;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        ClusterName cluster = context.cluster().name();
        if (SchemaWindows.reliesOnFreeze(position)) {
            // The freeze is missing only if its step was overridden. The monitor then enforces it on the nodes that
            // answer.
            freezes.requestFreeze(cluster, context.run(), "Run " + context.run() + " streams data to a new datacenter");
        } else if (!SchemaWindows.isDatacenterLeaving(position, true)) {
            return Optional.empty();
        }
        List<Permit> openPermits = permits.listOpenAfterPendingGrants(cluster);
        if (openPermits.isEmpty()) {
            return Optional.empty();
        }
        // A permit may outlast the step's time limit, and this kind of wait does not count against the limit.
        return Optional.of(Outcome.NeedsOperator.of(
                new FreezeProgress.WaitingForPermits(openPermits).describe(),
                List.of(
                        "The run continues by itself. To end a permit whose job has stopped, send DELETE /api/v1/clusters/"
                                + cluster + "/schema-permits/"
                                + openPermits.get(0).id()),
                FreezeSchemaHandler.POLL_INTERVAL));
    }
}
