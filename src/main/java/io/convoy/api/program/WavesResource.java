package io.convoy.api.program;

import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Needs;
import io.convoy.api.http.Page;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.admission.WaveReports.WaveReport;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves and controls the waves of the program. */
@Path("/api/v1/waves")
@Blocking
class WavesResource {

    private final WaveOrders waves;
    private final WaveReports reports;
    private final CallerRights rights;

    WavesResource(WaveOrders waves, WaveReports reports, CallerRights rights) {
        this.waves = waves;
        this.reports = reports;
        this.rights = rights;
    }

    /** Lists every wave with its clusters and, for each cluster that has not started, the reason. */
    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "All waves with their clusters, and why clusters have not started")
    public Page<WaveReport> waves() {
        return new Page<>(seen(), null);
    }

    /** Returns the waves that the caller may see, each reduced to the caller's clusters. */
    private List<WaveReport> seen() {
        return rights.seeAll()
                ? reports.listReports()
                : reports.listReports().stream()
                        .map(report -> Discretion.part(report, rights))
                        .filter(report -> !report.clusters().isEmpty() || rights.seeWave(report.name()))
                        .toList();
    }

    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Path("/{name}")
    @Operation(summary = "One wave")
    public WaveReport wave(@PathParam("name") String name) {
        return seen().stream()
                .filter(report -> report.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        Refusal.notFound("The program has no wave '" + name + "': ./convoy wave list shows them"));
    }

    @POST
    @Needs(Permission.MOVE_START)
    @Path("/{name}/start")
    @Operation(summary = "Start a wave")
    public WaveReport start(@PathParam("name") String name) {
        waves.start(name);
        return wave(name);
    }

    /** Pauses the wave: no further cluster starts, and active runs stop at their next safe point. */
    @POST
    @Needs(Permission.MOVE_STOP)
    @Path("/{name}/pause")
    @Operation(summary = "Pause a wave: nothing more starts, and active runs stop at their next safe point")
    public WaveReport pause(@PathParam("name") String name) {
        waves.pause(name);
        return wave(name);
    }

    @POST
    @Needs(Permission.MOVE_START)
    @Path("/{name}/resume")
    @Operation(summary = "Resume a paused wave and its paused runs")
    public WaveReport resume(@PathParam("name") String name) {
        waves.resume(name);
        return wave(name);
    }

    @POST
    @Needs(Permission.MOVE_STOP)
    @Path("/{name}/abort")
    @Operation(summary = "Abort a wave: nothing more starts, and active runs stop at their next safe point")
    public WaveReport abort(@PathParam("name") String name) {
        waves.abort(name);
        return wave(name);
    }
}
