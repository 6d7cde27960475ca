package io.convoy.api.program;

import io.convoy.api.http.RequiresPermission;
import io.convoy.identity.roles.Permission;
import io.convoy.wave.service.ForecastService;
import io.convoy.wave.service.ScheduleService;
import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the forecast of when the migration of the whole fleet will end. */
@Path("/api/v1/forecast")
@Blocking
class ForecastResource {

    private final ScheduleService schedules;
    private final ForecastService forecasts;

    ForecastResource(ScheduleService schedules, ForecastService forecasts) {
        this.schedules = schedules;
        this.forecasts = forecasts;
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(
            summary =
                    "When the program and each wave will end, with a probability of 50, 80 and 90 %, and which clusters"
                            + " decide that",
            description =
                    "Convoy simulates the rest of the program 200 times, as fast as earlier steps were. 'never' means that"
                            + " the program may not end; left[] then names the clusters that do not move, and why.")
    public ForecastBody getForecast(@Context HttpServerResponse response) {
        return ForecastBody.of(forecasts.forecast(schedules.currentSnapshot(), response::closed));
    }
}
