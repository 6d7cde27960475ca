package io.convoy.ui.runs;

import io.convoy.api.http.Needs;
import io.convoy.api.runs.OverrideOrders;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.Pages;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Receives the forms that override a step, waive a check or abandon a run. */
@Path("/ui/runs/{id}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class WaysOutResource {

    private final Pages pages;
    private final OverrideOrders orders;

    WaysOutResource(Pages pages, OverrideOrders orders) {
        this.pages = pages;
        this.orders = orders;
    }

    @POST
    @Path("/override")
    @Needs(Permission.MOVE_OVERRIDE)
    @Operation(hidden = true)
    public Response override(
            @PathParam("id") String id,
            @FormParam("step") @Nullable String step,
            @FormParam("lose") List<String> lose,
            @FormParam("reason") @Nullable String reason) {
        orders.override(RunId.parse(id), StepId.parse(step == null ? "" : step), lose, reason);
        return showRun(id, "Your override was recorded");
    }

    @POST
    @Path("/waive")
    @Needs(Permission.MOVE_OVERRIDE)
    @Operation(hidden = true)
    public Response waive(
            @PathParam("id") String id,
            @FormParam("name") List<String> names,
            @FormParam("reason") @Nullable String reason) {
        orders.waive(RunId.parse(id), names, reason);
        return showRun(id, "Your waiver was recorded");
    }

    @POST
    @Path("/abandon")
    @Needs(Permission.MOVE_OVERRIDE)
    @Operation(hidden = true)
    public Response abandon(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        orders.abandon(RunId.parse(id), reason);
        return showRun(id, "The run is abandoned");
    }

    private Response showRun(String id, String message) {
        return pages.next("/ui/runs/" + RunId.parse(id), message);
    }
}
