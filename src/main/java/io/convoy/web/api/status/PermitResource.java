package io.convoy.web.api.status;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.nodestatus.NodeStatusService;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaPermits;
import io.convoy.migration.schema.permits.WaitingJobs;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.http.MissingPermissionException;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.inventory.ClusterLookup;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * Grants, renews and releases permits: the time-limited rights of client jobs to change a Cassandra schema. While a
 * permit is open (neither returned nor expired), a migration starts nothing that a schema change could break.
 */
@Path("/api/v1/clusters/{name}/schema-permits")
@Tag(name = "For automation")
class PermitResource {

    private final ClusterLookup clusters;
    private final NodeStatusService statuses;
    private final WaitingJobs waitingJobs;
    private final SchemaPermits permits;
    private final CallerIdentity caller;
    private final CallerPermissions permissions;

    PermitResource(
            ClusterLookup clusters,
            NodeStatusService statuses,
            WaitingJobs waitingJobs,
            SchemaPermits permits,
            CallerIdentity caller,
            CallerPermissions permissions) {
        this.clusters = clusters;
        this.statuses = statuses;
        this.waitingJobs = waitingJobs;
        this.permits = permits;
        this.caller = caller;
        this.permissions = permissions;
    }

    @GET
    @RequiresPermission(Permission.PERMIT_TAKE)
    @Operation(summary = "Open permits, oldest first: all of them if you may manage them, otherwise only your own")
    public Page<PermitBody> listOpenPermits(
            @PathParam("name") String name,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        ClusterName cluster = clusters.requireCluster(name).cluster().name();
        List<PermitBody> openPermits = permits.listOpen(cluster).stream()
                .filter(this::canManage)
                .map(PermitBody::of)
                .toList();
        return Paging.of(limit, after).selectPage(openPermits, PermitBody::id);
    }

    @POST
    @RequiresPermission(Permission.PERMIT_TAKE)
    @Operation(
            summary = "Ask for a permit to create, drop, truncate or alter tables, or to change roles",
            description = "Until you return the permit or it expires, no migration starts anything that a schema change"
                    + " could break. Repeating the request with the same `Idempotency-Key` header returns the same"
                    + " permit.")
    @APIResponse(
            responseCode = "201",
            description = "A PermitBody",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = PermitBody.class)))
    @APIResponse(
            responseCode = "422",
            description = "`ttl` is not between `PT10S` (10 seconds) and `PT1H` (one hour), or `purpose` is missing.")
    @APIResponse(
            responseCode = "423",
            description = "A permit cannot be granted now. Retry after the number of seconds in the `Retry-After`"
                    + " header.")
    public Response acquirePermit(
            @PathParam("name") String name,
            @HeaderParam("Idempotency-Key") @Nullable String key,
            @Nullable PermitRequest request,
            @Context UriInfo uri) {
        PermitRequest requestOrEmpty = request == null ? new PermitRequest(null, null) : request;
        Cluster cluster = clusters.requireCluster(name).cluster();
        SchemaPermits.validateRequest(requestOrEmpty.timeToLive(), requestOrEmpty.purposeOrEmpty());
        UUID id = key == null ? UUID.randomUUID() : derivePermitId(key, cluster.name());
        Permit permit = permits.findPreviousGrant(id, cluster.name(), requestOrEmpty.purposeOrEmpty())
                .orElseGet(() -> grantNewPermit(id, cluster, requestOrEmpty));
        return Response.created(uri.getAbsolutePathBuilder()
                        .path(permit.id().toString())
                        .build())
                .entity(PermitBody.of(permit))
                .build();
    }

    /** Derives a permit id that is the same for the same caller, cluster and idempotency key. */
    private UUID derivePermitId(String idempotencyKey, ClusterName cluster) {
        String seed = caller.actor().person() + "\n" + cluster + "\n" + idempotencyKey;
        return UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8));
    }

    private Permit grantNewPermit(UUID id, Cluster cluster, PermitRequest request) {
        waitingJobs.requireAllowed(
                statuses.readCurrent(cluster).schemaChanges(),
                cluster.name(),
                caller.actor(),
                Optional.of(request.purposeOrEmpty()));
        return permits.grant(id, cluster.name(), request.timeToLive(), request.purposeOrEmpty(), caller.actor());
    }

    @PUT
    @RequiresPermission(Permission.PERMIT_TAKE)
    @Path("/{id}")
    @Operation(summary = "Renew an open permit, so that it expires after `ttl`, counted from now")
    @APIResponse(responseCode = "200", description = "A PermitBody")
    @APIResponse(responseCode = "409", description = "The permit has expired or was returned.")
    @APIResponse(
            responseCode = "423",
            description = "Schema changes are not allowed now. The permit keeps its end time")
    public PermitBody renewPermit(
            @PathParam("name") String name, @PathParam("id") String id, @Nullable PermitRequest request) {
        PermitRequest requestOrEmpty = request == null ? new PermitRequest(null, null) : request;
        Cluster cluster = clusters.requireCluster(name).cluster();
        UUID permitId = parsePermitId(id);
        requireManageablePermit(cluster.name(), permitId);
        SchemaPermits.validateTimeToLive(requestOrEmpty.timeToLive());
        // An unknown or expired permit skips the check whether schema changes are allowed, because renew() reports a
        // more specific error for it.
        if (permits.listOpen(cluster.name()).stream()
                .anyMatch(openPermit -> openPermit.id().equals(permitId))) {
            statuses.readCurrent(cluster).schemaChanges().requireAllowed();
        }
        return PermitBody.of(permits.renew(cluster.name(), permitId, requestOrEmpty.timeToLive(), caller.actor()));
    }

    @DELETE
    @RequiresPermission(Permission.PERMIT_TAKE)
    @Path("/{id}")
    @Operation(summary = "Return a permit. Repeating the request does no harm")
    @APIResponse(responseCode = "204", description = "The permit was returned")
    public void releasePermit(@PathParam("name") String name, @PathParam("id") String id) {
        ClusterName cluster = clusters.requireCluster(name).cluster().name();
        requireManageablePermit(cluster, parsePermitId(id));
        permits.returnPermit(cluster, parsePermitId(id), caller.actor());
    }

    private void requireManageablePermit(ClusterName cluster, UUID id) {
        if (!permits.find(cluster, id).map(this::canManage).orElse(true)) {
            throw new MissingPermissionException(Permission.PERMIT_MANAGE, "This permit belongs to someone else");
        }
    }

    /** Returns whether the caller owns this schema-change permit or may manage all permits of its cluster. */
    private boolean canManage(Permit permit) {
        return permit.holder().person().equals(caller.actor().person())
                || permissions.hasPermission(Permission.PERMIT_MANAGE, permit.cluster());
    }

    private static UUID parsePermitId(String id) {
        try {
            return UUID.fromString(id);
        } catch (IllegalArgumentException e) {
            throw Refusal.notFound("There is no such permit: a permit's id is a UUID");
        }
    }
}
