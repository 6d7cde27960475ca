package io.convoy.web.api.status;

import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.nodestatus.NodeStatusService;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.inventory.VisibleClusters;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the status of many clusters in one response. */
@Path("/api/v1/status")
@Tag(name = "For automation")
@Blocking
class FleetStatusResource {

    private static final String DEFAULT_LIMIT = "1000";

    private final VisibleClusters clusters;
    private final InventoryStore inventory;
    private final NodeStatusService statuses;

    FleetStatusResource(VisibleClusters clusters, InventoryStore inventory, NodeStatusService statuses) {
        this.clusters = clusters;
        this.inventory = inventory;
        this.statuses = statuses;
    }

    @GET
    @RequiresPermission(value = Permission.STATUS_READ, anywhere = true)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Get the status of every node in the selected clusters",
            description = "`select` takes a selector in the syntax that waves use, such as `tier=gold;"
                    + " name=orders,carts`. With `nodes=false`, the node lists are empty. The top-level"
                    + " `fullyAvailable` and `schemaChangesAllowed` are each true only if at least one cluster is"
                    + " selected, the page contains all selected clusters, and the field is true for every one of"
                    + " them.")
    @APIResponse(
            responseCode = "200",
            description = "A FleetStatusBody, with an ETag",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = FleetStatusBody.class)))
    @APIResponse(
            responseCode = "304",
            description = "Nothing has changed since the version whose ETag was sent in `If-None-Match`.")
    public Response getStatuses(
            @QueryParam("select") @Nullable String select,
            @QueryParam("nodes") @Nullable String nodes,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        boolean listsNodes = nodes == null || BooleanQueryParameter.parse("nodes", nodes);
        List<Cluster> selected = clusters.selectClusters(select, Permission.STATUS_READ);
        Page<Cluster> page = Paging.of(limit == null ? DEFAULT_LIMIT : limit, after)
                .selectPage(selected, cluster -> cluster.name().value());
        // An inventory entry that cannot be read may be one that the caller meant to select.
        boolean isComplete = page.items().size() == selected.size()
                && inventory.findUnreadableRows().isEmpty();
        FleetStatusBody body = FleetStatusBody.of(
                statuses.readCurrent(page.items()).stream()
                        .map(ClusterStatusBody::of)
                        .map(item -> listsNodes ? item : item.withoutNodes())
                        .toList(),
                page.next(),
                isComplete);
        String tag = '"' + body.computeTag() + '"';
        return (matches(ifNoneMatch, tag) ? Response.notModified() : Response.ok(body))
                .header(HttpHeaders.ETAG, "W/" + tag)
                .header(HttpHeaders.CACHE_CONTROL, "no-cache")
                .build();
    }

    private static boolean matches(@Nullable String ifNoneMatch, String tag) {
        return ifNoneMatch != null && (ifNoneMatch.strip().equals("*") || ifNoneMatch.contains(tag));
    }
}
