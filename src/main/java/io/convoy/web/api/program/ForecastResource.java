package io.convoy.web.api.program;

import io.convoy.identity.roles.Permission;
import io.convoy.program.scheduling.service.ForecastService;
import io.convoy.program.scheduling.service.ScheduleService;
import io.convoy.web.api.http.RequiresPermission;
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
            summary = "Forecast the end dates of the program and each wave at 50, 80 and 90 % probability, and list"
                    + " the clusters that determine them",
            description = "Convoy simulates the rest of the program 200 times, with the observed rates and answers. The"
                    + " value `never` means that the program may not end; `left` then names the clusters that would"
                    + " not be migrated, each with the reason.")
    public ForecastBody getForecast(@Context HttpServerResponse response) {
        return ForecastBody.of(forecasts.forecast(schedules.currentSnapshot(), response::closed));
    }
}
