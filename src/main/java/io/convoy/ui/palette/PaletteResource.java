package io.convoy.ui.palette;

import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Needs;
import io.convoy.api.inventory.ClusterFilter;
import io.convoy.api.inventory.ClusterSummary;
import io.convoy.api.inventory.FleetList;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.Address;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the command palette. It is a separate page, whose result list a script overlays on any other page. */
@Path("/ui/find")
@Blocking
@Produces(MediaType.TEXT_HTML)
class PaletteResource {

    private final Pages pages;
    private final FleetList fleet;
    private final RunService runs;
    private final CallerRights rights;

    PaletteResource(Pages pages, FleetList fleet, RunService runs, CallerRights rights) {
        this.pages = pages;
        this.fleet = fleet;
        this.runs = runs;
        this.rights = rights;
    }

    /** The template of the search results. */
    @CheckedTemplate(basePath = "palette", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record PalettePage(PageView page, String text, List<Destination> found) implements TemplateInstance {}

    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance page(@QueryParam("q") @Nullable String asked) {
        PageView page = pages.of(Section.TODAY, "Go to").still();
        String text = asked == null ? "" : asked;
        List<ClusterSummary> clusters = fleet.find(ClusterFilter.ALL);
        Stream<Destination> all = Stream.of(
                        page.sections().stream()
                                .map(section -> new Destination(section.title(), "page", section.path())),
                        action(page, Permission.MOVE_STOP, "Hold everything", "/ui/program#act-hold"),
                        action(page, Permission.PROGRAM_WRITE, "Change the program", "/ui/program/change"),
                        action(page, Permission.INVENTORY_IMPORT, "Import an inventory", "/ui/settings#import"),
                        clusters.stream()
                                .map(cluster ->
                                        new Destination(cluster.name(), "cluster", "/ui/clusters/" + cluster.name())),
                        clusters.stream()
                                .flatMap(cluster -> Stream.ofNullable(cluster.wave()))
                                .distinct()
                                .map(wave -> new Destination(wave, "wave", "/ui/waves/" + Address.encoded(wave))),
                        runs.latestByCluster().values().stream()
                                .filter(run -> rights.see(run.cluster()))
                                .flatMap(run -> ofRun(page, run)))
                .flatMap(some -> some);
        return new PalettePage(page, text, Destination.matching(all, text));
    }

    private static Stream<Destination> ofRun(PageView page, Run run) {
        String address = "/ui/runs/" + run.id();
        Stream<Destination> itself = Stream.of(new Destination("Run of " + run.cluster(), "run", address));
        if (run.state().isFinal()) {
            return itself;
        }
        Stream<Destination> steering = run.state() instanceof RunState.Paused
                ? action(page, Permission.MOVE_START, "Resume " + run.cluster(), address + "#act-resume")
                : action(page, Permission.MOVE_STOP, "Pause " + run.cluster(), address + "#act-pause");
        return Stream.of(
                        itself,
                        steering,
                        action(page, Permission.MOVE_UNDO, "Roll back " + run.cluster(), address + "#act-rollback"))
                .flatMap(some -> some);
    }

    private static Stream<Destination> action(PageView page, Permission needed, String title, String address) {
        return page.can(needed.word()) ? Stream.of(new Destination(title, "action", address)) : Stream.empty();
    }
}
