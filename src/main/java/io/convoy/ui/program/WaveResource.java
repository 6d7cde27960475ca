package io.convoy.ui.program;

import io.convoy.api.http.Needs;
import io.convoy.api.program.SeenTimeline;
import io.convoy.api.program.WaveOrders;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.times.Span;
import io.convoy.ui.page.Address;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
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
 * Serves the page of one wave, which shows what its clusters wait for, and handles the buttons that start and stop it.
 */
@Path("/ui/waves/{name}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class WaveResource {

    private final Pages pages;
    private final SeenTimeline timelines;
    private final WaveOrders orders;

    WaveResource(Pages pages, SeenTimeline timelines, WaveOrders orders) {
        this.pages = pages;
        this.timelines = timelines;
        this.orders = orders;
    }

    /** The template of the wave page, with its clusters and available actions. */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record WavePage(PageView page, WaveRow wave, List<WaveAct> acts) implements TemplateInstance {}

    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance page(@PathParam("name") String name) {
        PageView page = pages.of(Section.PROGRAM, "Wave " + name);
        Timeline.Wave wave = timelines.present(new Span(page.now(), page.now().plusSeconds(1))).waves().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> Refusal.notFound("The program has no wave '" + name + "': the page Program lists them"));
        return new WavePage(page, new WaveRow(wave, true), WaveAct.of(wave));
    }

    @POST
    @Path("/start")
    @Needs(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response start(@PathParam("name") String name) {
        orders.start(name);
        return next(name, "is started");
    }

    @POST
    @Path("/pause")
    @Needs(Permission.MOVE_STOP)
    @Operation(hidden = true)
    public Response pause(@PathParam("name") String name) {
        orders.pause(name);
        return next(name, "is paused");
    }

    @POST
    @Path("/resume")
    @Needs(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response resume(@PathParam("name") String name) {
        orders.resume(name);
        return next(name, "continues");
    }

    @POST
    @Path("/abort")
    @Needs(Permission.MOVE_STOP)
    @Operation(hidden = true)
    public Response abort(@PathParam("name") String name) {
        orders.abort(name);
        return next(name, "is aborted");
    }

    private Response next(String name, String said) {
        return pages.next("/ui/waves/" + Address.encoded(name), "Wave " + name + " " + said);
    }
}
