package io.convoy.ui.program;

import io.convoy.api.http.RequiresPermission;
import io.convoy.api.program.CallerWaveCommands;
import io.convoy.api.program.VisibleTimeline;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.times.Span;
import io.convoy.ui.page.ConsoleUrl;
import io.convoy.ui.page.PageSupport;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Section;
import io.convoy.wave.timeline.Timeline;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;

/**
 * Serves the page of one wave (a group of clusters that are started together), which shows what its clusters wait for,
 * and handles the buttons that start and stop it.
 */
@Path("/ui/waves/{name}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class WaveResource {

    private final PageSupport pages;
    private final VisibleTimeline timelines;
    private final CallerWaveCommands commands;

    WaveResource(PageSupport pages, VisibleTimeline timelines, CallerWaveCommands commands) {
        this.pages = pages;
        this.timelines = timelines;
        this.commands = commands;
    }

    /** The template of the wave page, with its clusters and available actions. */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record WavePage(PageView page, WaveTableRow wave, List<WaveActionButton> actions) implements TemplateInstance {}

    /**
     * Shows a wave with its clusters expanded. The timeline is loaded for just one second: its time range only
     * determines which maintenance windows are included, and this page shows none.
     */
    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showWave(@PathParam("name") String name) {
        PageView page = pages.createView(Section.PROGRAM, "Wave " + name);
        Timeline.Wave wave = timelines
                .loadTimeline(new Span(page.now(), page.now().plusSeconds(1)))
                .waves()
                .stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> Refusal.notFound("The program has no wave '" + name + "': the page Program lists them"));
        return new WavePage(page, new WaveTableRow(wave, true), WaveActionButton.listAvailable(wave));
    }

    @POST
    @Path("/start")
    @RequiresPermission(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response startWave(@PathParam("name") String name) {
        commands.startWave(name);
        return redirectToWave(name, "is started");
    }

    @POST
    @Path("/pause")
    @RequiresPermission(Permission.MOVE_STOP)
    @Operation(hidden = true)
    public Response pauseWave(@PathParam("name") String name) {
        commands.pauseWave(name);
        return redirectToWave(name, "is paused");
    }

    @POST
    @Path("/resume")
    @RequiresPermission(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response resumeWave(@PathParam("name") String name) {
        commands.resumeWave(name);
        return redirectToWave(name, "continues");
    }

    @POST
    @Path("/abort")
    @RequiresPermission(Permission.MOVE_STOP)
    @Operation(hidden = true)
    public Response abortWave(@PathParam("name") String name) {
        commands.abortWave(name);
        return redirectToWave(name, "is aborted");
    }

    private Response redirectToWave(String name, String message) {
        return pages.redirectWithMessage("/ui/waves/" + ConsoleUrl.encode(name), "Wave " + name + " " + message);
    }
}
