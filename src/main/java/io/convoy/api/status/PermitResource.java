package io.convoy.api.status;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Forbidden;
import io.convoy.api.http.Needs;
import io.convoy.api.http.Page;
import io.convoy.api.http.Paging;
import io.convoy.api.inventory.Clusters;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.hooks.permits.Permit;
import io.convoy.hooks.permits.SchemaPermission;
import io.convoy.hooks.permits.SchemaPermits;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.nodestatus.NodeStatusService;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Grants, renews and releases permits: the time-limited rights of client jobs to change a schema. */
@Path("/api/v1/clusters/{name}/schema-permits")
@Tag(name = "For automation")
class PermitResource {

    private final Clusters clusters;
    private final NodeStatusService statuses;
    private final SchemaPermits permits;
    private final CallerIdentity caller;
    private final CallerRights rights;

    PermitResource(
            Clusters clusters,
            NodeStatusService statuses,
            SchemaPermits permits,
            CallerIdentity caller,
            CallerRights rights) {
        this.clusters = clusters;
        this.statuses = statuses;
        this.permits = permits;
        this.caller = caller;
        this.rights = rights;
    }

    @GET
    @Needs(Permission.PERMIT_TAKE)
    @Operation(summary = "Open permits, oldest first: all of them if you may manage them, otherwise only your own")
    public Page<PermitBody> open(
            @PathParam("name") String name,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        ClusterName cluster = clusters.named(name).cluster().name();
        List<PermitBody> open = permits.listOpen(cluster).stream()
                .filter(this::isManaged)
                .map(PermitBody::of)
                .toList();
        return Paging.of(limit, after).of(open, PermitBody::id);
    }

    @POST
    @Needs(Permission.PERMIT_TAKE)
    @Operation(
            summary = "Ask for a permit to create, drop, truncate or alter tables, or to change roles",
            description =
                    "Until you return the permit or it expires, no migration starts anything that a schema change could"
                            + " break. The same Idempotency-Key returns the same permit.")
    @APIResponse(responseCode = "201", description = "A PermitBody")
    @APIResponse(responseCode = "422", description = "ttl is not between PT10S and PT1H, or purpose is missing")
    @APIResponse(responseCode = "423", description = "Not now. Ask again after the seconds in Retry-After")
    public Response grant(
            @PathParam("name") String name,
            @HeaderParam("Idempotency-Key") @Nullable String key,
            @Nullable PermitRequest request,
            @Context UriInfo uri) {
        PermitRequest asked = request == null ? new PermitRequest(null, null) : request;
        Cluster cluster = clusters.named(name).cluster();
        SchemaPermits.validateRequest(asked.timeToLive(), asked.purposeOrEmpty());
        UUID id = key == null ? UUID.randomUUID() : idOf(key, cluster.name());
        Permit permit = permits.findPreviousGrant(id, cluster.name(), asked.purposeOrEmpty())
                .orElseGet(() -> granted(id, cluster, asked));
        return Response.created(uri.getAbsolutePathBuilder()
                        .path(permit.id().toString())
                        .build())
                .entity(PermitBody.of(permit))
                .build();
    }

    /** Derives a permit id that is the same for the same caller, cluster and idempotency key. */
    private UUID idOf(String key, ClusterName cluster) {
        String request = caller.actor().person() + "\n" + cluster + "\n" + key;
        return UUID.nameUUIDFromBytes(request.getBytes(StandardCharsets.UTF_8));
    }

    private Permit granted(UUID id, Cluster cluster, PermitRequest asked) {
        refuseWhileNotAllowed(cluster);
        return permits.grant(id, cluster.name(), asked.timeToLive(), asked.purposeOrEmpty(), caller.actor());
    }

    private void refuseWhileNotAllowed(Cluster cluster) {
        SchemaPermission permission = statuses.readCurrent(cluster).schemaChanges();
        if (!permission.allowed()) {
            throw Refusal.locked(permission.reason(), permission.retryAfter());
        }
    }

    @PUT
    @Needs(Permission.PERMIT_TAKE)
    @Path("/{id}")
    @Operation(summary = "Renew an open permit: it now expires after ttl")
    @APIResponse(responseCode = "200", description = "A PermitBody")
    @APIResponse(responseCode = "409", description = "It has expired or was returned")
    @APIResponse(
            responseCode = "423",
            description = "Schema changes are not allowed now. The permit keeps its end time")
    public PermitBody renew(
            @PathParam("name") String name, @PathParam("id") String id, @Nullable PermitRequest request) {
        PermitRequest asked = request == null ? new PermitRequest(null, null) : request;
        Cluster cluster = clusters.named(name).cluster();
        UUID permit = parse(id);
        refuseOthers(cluster.name(), permit);
        SchemaPermits.validateTimeToLive(asked.timeToLive());
        // An unknown or expired permit gets its specific error, regardless of the state of the nodes.
        if (permits.listOpen(cluster.name()).stream().anyMatch(open -> open.id().equals(permit))) {
            refuseWhileNotAllowed(cluster);
        }
        return PermitBody.of(permits.renew(cluster.name(), permit, asked.timeToLive(), caller.actor()));
    }

    @DELETE
    @Needs(Permission.PERMIT_TAKE)
    @Path("/{id}")
    @Operation(summary = "Return a permit. Repeating the request does no harm")
    @APIResponse(responseCode = "204", description = "The permit was returned")
    public void giveBack(@PathParam("name") String name, @PathParam("id") String id) {
        ClusterName cluster = clusters.named(name).cluster().name();
        refuseOthers(cluster, parse(id));
        permits.returnPermit(cluster, parse(id), caller.actor());
    }

    private void refuseOthers(ClusterName cluster, UUID id) {
        if (!permits.find(cluster, id).map(this::isManaged).orElse(true)) {
            throw new Forbidden(Permission.PERMIT_MANAGE, "This permit belongs to someone else");
        }
    }

    /** Returns whether the caller holds the permit or may manage all permits of its cluster. */
    private boolean isManaged(Permit permit) {
        return permit.holder().person().equals(caller.actor().person())
                || rights.allow(Permission.PERMIT_MANAGE, permit.cluster());
    }

    private static UUID parse(String id) {
        try {
            return UUID.fromString(id);
        } catch (IllegalArgumentException e) {
            throw Refusal.notFound("There is no such permit: a permit's id is a UUID");
        }
    }
}
