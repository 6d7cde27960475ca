package io.convoy.api.program;

import io.convoy.api.http.RequiresPermission;
import io.convoy.identity.roles.Permission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Lists the action items that currently need an operator. */
@Path("/api/v1/today")
@Blocking
class TodayResource {

    private final VisibleActionItems actionItems;

    TodayResource(VisibleActionItems actionItems) {
        this.actionItems = actionItems;
    }

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(
            summary = "Action items for operators, and the number of clusters in each state",
            description =
                    "What holds up most clusters comes first. act says what to do, why the reason, command how. Of several"
                            + " clusters at most ten are named in clusters[]; count says how many there are.")
    public AgendaBody listActionItems() {
        return actionItems.loadAgenda();
    }
}
