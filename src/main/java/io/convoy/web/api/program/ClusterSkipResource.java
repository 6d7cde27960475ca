package io.convoy.web.api.program;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.scheduling.service.ClusterSkipService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.identity.FourEyesPolicy;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/**
 * Skips the migration of one cluster so that its wave continues without it, or retries the migration of a skipped or
 * rolled-back cluster. A wave is a group of clusters whose migrations are started together. Both operations reject a
 * cluster that is not in the inventory.
 */
@Path("/api/v1/clusters/{name}")
@Blocking
class ClusterSkipResource {

    private final ClusterSkipService skipService;
    private final InventoryStore inventory;
    private final CallerIdentity caller;
    private final FourEyesPolicy fourEyes;

    ClusterSkipResource(
            ClusterSkipService skipService, InventoryStore inventory, CallerIdentity caller, FourEyesPolicy fourEyes) {
        this.skipService = skipService;
        this.inventory = inventory;
        this.caller = caller;
        this.fourEyes = fourEyes;
    }

    /** The request body for skipping a cluster. */
    public record SkipOrder(@Nullable String reason) {}

    /** Skips the cluster. Answers 409 during and after its migration. */
    @POST
    @RequiresPermission(Permission.MOVE_STOP)
    @Path("/skip")
    @Operation(
            summary = "Skip a cluster, so that its wave continues without it. Returns 409 if the cluster is being"
                    + " migrated or has been migrated")
    @APIResponse(responseCode = "204", description = "The cluster is skipped")
    public void skipCluster(@PathParam("name") ClusterName name, @Nullable SkipOrder request) {
        inventory.get(name);
        if (request == null || request.reason() == null) {
            throw Refusal.invalidAt("/reason", "A reason is required to skip a cluster: {\"reason\": …}");
        }
        skipService.skipCluster(name, request.reason(), caller.actor());
    }

    /**
     * Starts the cluster again with its approved plan. Answers 409 unless the cluster is skipped or was rolled back.
     */
    @POST
    @RequiresPermission(Permission.MOVE_START)
    @Path("/retry")
    @Operation(summary = "Start a skipped or rolled back cluster again, with its approved plan")
    @APIResponse(responseCode = "204", description = "The cluster may start again")
    public void retryCluster(@PathParam("name") ClusterName name) {
        inventory.get(name);
        fourEyes.checkStart(() -> List.of(name));
        skipService.retryCluster(name, caller.actor());
    }
}
