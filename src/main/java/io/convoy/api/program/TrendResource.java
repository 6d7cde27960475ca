package io.convoy.api.program;

import io.convoy.api.http.Needs;
import io.convoy.identity.roles.Permission;
import io.convoy.wave.timeline.Trends;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** How the program stood in the last week. */
@Path("/api/v1/program/trend")
@Blocking
class TrendResource {

    private final Trends trends;

    TrendResource(Trends trends) {
        this.trends = trends;
    }

    /** Each list has the oldest hour first. */
    public record TrendBody(List<Trends.EndSample> ends, List<Trends.LimitSample> limits) {}

    @GET
    @Needs(Permission.FLEET_READ)
    @Operation(
            summary = "The program's likely end and the use of each limit, for each hour of the last week",
            description = "Convoy looks every ten minutes. Hours in which nothing was taken of a limit are left out")
    public TrendBody trend() {
        return new TrendBody(trends.ends(), trends.limits());
    }
}
