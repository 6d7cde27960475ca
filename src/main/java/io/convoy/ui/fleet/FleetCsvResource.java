package io.convoy.ui.fleet;

import io.convoy.api.http.RequiresPermission;
import io.convoy.api.inventory.ClusterFilter;
import io.convoy.api.inventory.VisibleClusters;
import io.convoy.identity.roles.Permission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the cluster list as a CSV download. */
@Path("/ui/clusters.csv")
@Blocking
@Produces("text/csv")
class FleetCsvResource {

    private final VisibleClusters fleet;

    FleetCsvResource(VisibleClusters fleet) {
        this.fleet = fleet;
    }

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public Response downloadCsv(@BeanParam ClusterFilter filter, @QueryParam("columns") List<String> columns) {
        return Response.ok(FleetCsv.render(fleet.findClusters(filter), FleetColumn.selectedOrDefault(columns)))
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"clusters.csv\"")
                .build();
    }
}
