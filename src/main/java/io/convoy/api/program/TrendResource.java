package io.convoy.api.program;

import io.convoy.api.http.RequiresPermission;
import io.convoy.identity.roles.Permission;
import io.convoy.wave.timeline.TrendStore;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the hourly history of the program's forecast end and limit usage for the last week. */
@Path("/api/v1/program/trend")
@Blocking
class TrendResource {

    private final TrendStore trendStore;

    TrendResource(TrendStore trendStore) {
        this.trendStore = trendStore;
    }

    /** The hourly samples of the forecast end and of limit usage, oldest first. */
    public record TrendBody(List<TrendStore.EndSample> ends, List<TrendStore.LimitSample> limits) {}

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(
            summary = "The program's likely end and the use of each limit, for each hour of the last week",
            description = "Convoy takes a sample every ten minutes. Hours in which a limit was unused are left out")
    public TrendBody getTrend() {
        return new TrendBody(trendStore.listEndSamples(), trendStore.listLimitSamples());
    }
}
