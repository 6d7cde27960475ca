package io.convoy.web.api.aftercare;

import io.convoy.identity.roles.Permission;
import io.convoy.program.aftercare.ClusterAftercare;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lists the aftercare of all moved clusters that the caller may see, and acts on selections of them. */
@Path("/api/v1/aftercare")
@Tag(name = "Aftercare")
@Blocking
class FleetAftercareResource {

    private final VisibleAftercare visible;

    private final AftercareSelections selections;

    record AftercareSelection(@Nullable String select) {}

    record SelectionConfirmation(
            @Nullable String select, @Nullable String evidence) {}

    FleetAftercareResource(VisibleAftercare visible, AftercareSelections selections) {
        this.selections = selections;
        this.visible = visible;
    }

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "The aftercare of every moved cluster, sorted by cluster")
    public Page<ClusterAftercare> listAftercare(
            @QueryParam("limit") @Nullable String limit, @QueryParam("after") @Nullable String after) {
        return Paging.of(limit, after)
                .selectPage(visible.listClusters(), cluster -> cluster.cluster().value());
    }

    @POST
    @Path("/{item}/start")
    @RequiresPermission(value = Permission.MOVE_START, anywhere = true)
    @Operation(summary = "Start an item in each cluster of `select` where it is open")
    public AftercareSelections.AftercareResults startSelectedAftercare(
            @PathParam("item") String item, @Nullable AftercareSelection body) {
        return selections.start(body == null ? null : body.select(), item);
    }

    @POST
    @Path("/{item}/confirm")
    @RequiresPermission(value = Permission.GATE_ANSWER, anywhere = true)
    @Operation(summary = "Mark an item as done in each cluster of `select` where it is open, with your own `evidence`")
    public AftercareSelections.AftercareResults confirmSelectedAftercare(
            @PathParam("item") String item, @Nullable SelectionConfirmation body) {
        return selections.confirm(body == null ? null : body.select(), item, body == null ? null : body.evidence());
    }
}
