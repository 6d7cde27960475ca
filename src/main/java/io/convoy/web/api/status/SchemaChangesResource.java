package io.convoy.web.api.status;

import io.convoy.identity.roles.Permission;
import io.convoy.migration.nodestatus.ClusterStatus;
import io.convoy.migration.nodestatus.NodeStatusService;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.migration.schema.permits.WaitingJobs;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.inventory.ClusterLookup;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * Answers 200 if schema changes are allowed and 423 if they are not, so that a cron job can check with {@code curl -f}.
 */
@Path("/api/v1/clusters/{name}/schema-changes")
@Tag(name = "For automation")
class SchemaChangesResource {

    private final ClusterLookup clusters;
    private final NodeStatusService statuses;
    private final WaitingJobs waitingJobs;
    private final CallerIdentity caller;

    SchemaChangesResource(
            ClusterLookup clusters, NodeStatusService statuses, WaitingJobs waitingJobs, CallerIdentity caller) {
        this.clusters = clusters;
        this.statuses = statuses;
        this.waitingJobs = waitingJobs;
        this.caller = caller;
    }

    @GET
    @RequiresPermission(Permission.STATUS_READ)
    @Operation(
            summary = "Whether tables may be dropped, truncated or altered now",
            description = "Schema changes can become forbidden immediately after a positive response. To be sure that"
                    + " they stay allowed, acquire a permit.")
    @APIResponse(responseCode = "200", description = "Yes")
    @APIResponse(
            responseCode = "423",
            description = "Schema changes are not allowed, or Convoy cannot tell whether they are. Retry after the"
                    + " number of seconds in the `Retry-After` header.")
    public SchemaChangesBody checkSchemaChanges(@PathParam("name") String name) {
        ClusterStatus status =
                statuses.readCurrent(clusters.requireCluster(name).cluster());
        SchemaPermission permission = status.schemaChanges();
        waitingJobs.requireAllowed(permission, status.cluster(), caller.actor(), Optional.empty());
        return SchemaChangesBody.of(status);
    }
}
