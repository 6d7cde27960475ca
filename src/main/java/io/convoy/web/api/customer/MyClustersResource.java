package io.convoy.web.api.customer;

import io.convoy.identity.roles.Permission;
import io.convoy.reporting.customer.CustomerCluster;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Tells customers when their clusters move and what they must do. */
@Path("/api/v1/my-clusters")
@Tag(name = "Notifications")
@Blocking
class MyClustersResource {

    private final VisibleCustomerClusters clusters;

    MyClustersResource(VisibleCustomerClusters clusters) {
        this.clusters = clusters;
    }

    @GET
    @RequiresPermission(value = Permission.APPLICATION_READ, anywhere = true)
    @Operation(summary = "List the caller's clusters with their migration dates and tasks, worded for customers")
    public Page<CustomerCluster> listMyClusters(
            @QueryParam("tenant") @Nullable String tenant,
            @QueryParam("cluster") @Nullable String name,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        return Paging.of(limit, after).selectPage(clusters.listClusters(tenant, name), cluster -> cluster.cluster()
                .value());
    }
}
