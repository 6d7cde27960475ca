package io.convoy.web.api.inventory;

import io.convoy.identity.roles.Permission;
import io.convoy.inventory.store.StoredCluster;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the clusters of the inventory. */
@Path("/api/v1/clusters")
@Tag(name = "Inventory")
class ClusterResource {

    private final ClusterLookup clusters;
    private final VisibleClusters visibleClusters;

    ClusterResource(ClusterLookup clusters, VisibleClusters visibleClusters) {
        this.clusters = clusters;
        this.visibleClusters = visibleClusters;
    }

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(
            summary = "The clusters, by name",
            description = "`kind` is `cassandra` or `kafka`. `q` searches names, tiers, versions, owners, strategies"
                    + " and labels. `select` takes a selector in the syntax that waves use, such as `tier=gold;"
                    + " region=aws/*; label:app=shop`. `sort` names a column, such as `size`; a leading minus, as in"
                    + " `-size`, sorts in descending order. Set a filter to `-` to find the clusters that have no"
                    + " value for it.")
    public Page<ClusterSummary> listClusters(
            @BeanParam ClusterFilter filter,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        return Paging.of(limit, after).selectPage(visibleClusters.findClusters(filter), ClusterSummary::name);
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/{name}")
    @Operation(summary = "One cluster, with its inventory entry")
    @APIResponse(responseCode = "404", description = "No such cluster")
    @APIResponse(
            responseCode = "200",
            description = "The cluster",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = ClusterBody.class)))
    public ClusterBody getCluster(@PathParam("name") String name) {
        StoredCluster stored = clusters.requireCluster(name);
        return ClusterBody.of(stored, visibleClusters.summarizeCluster(stored.cluster()));
    }
}
