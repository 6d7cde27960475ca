package io.convoy.web.console.program;

import io.convoy.identity.roles.Permission;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.service.HealthLedger;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.scheduling.state.FleetStatus;
import io.convoy.program.scheduling.state.MigrationStatusService;
import io.convoy.program.scheduling.timeline.Timeline;
import io.convoy.program.simulation.forecast.TimeAnalysis;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.program.HealthCheckBody;
import io.convoy.web.api.program.VisibleSchedule;
import io.convoy.web.api.program.VisibleTimeline;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.PageView;
import io.convoy.web.console.page.ScheduleFigures;
import io.convoy.web.console.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the migration program's page, with its Gantt chart, holds and limits. */
@Path("/ui/program")
@Blocking
@Produces(MediaType.TEXT_HTML)
class ProgramResource {

    /** All waves are expanded by default if together they have at most this many clusters. */
    private static final int MAX_CLUSTERS_FOR_AUTO_EXPAND = 30;

    private final HealthLedger health;
    private final PageSupport pages;
    private final VisibleTimeline timelines;
    private final VisibleSchedule schedules;
    private final MigrationStatusService statuses;
    private final ProgramSummary summary;

    ProgramResource(
            PageSupport pages,
            VisibleTimeline timelines,
            VisibleSchedule schedules,
            MigrationStatusService statuses,
            ProgramSummary summary,
            HealthLedger health) {
        this.health = health;
        this.pages = pages;
        this.timelines = timelines;
        this.schedules = schedules;
        this.statuses = statuses;
        this.summary = summary;
    }

    /**
     * The template of the migration program's page.
     *
     * @param latest the 90th-percentile forecast of the program's end; null while it is unknown
     * @param held whether the whole program is on hold
     * @param unscheduled the number of clusters that are in no wave
     * @param wholeFleet whether the user may read the whole program
     */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ProgramPage(
            PageView page,
            List<Zoom> zooms,
            Zoom zoom,
            ScheduleFigures figures,
            @Nullable Instant latest,
            GanttModel gantt,
            TimeAnalysis analysis,
            List<LimitMeter> limits,
            List<Hold> holds,
            List<HealthCheckBody> checks,
            boolean held,
            int unscheduled,
            boolean wholeFleet)
            implements TemplateInstance {}

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showProgram(
            @QueryParam("zoom") @Nullable String zoom, @QueryParam("open") List<String> open) {
        PageView page = pages.createView(Section.PROGRAM, "Program");
        Zoom selectedZoom = Zoom.parseOrAll(zoom);
        Span range = selectedZoom.rangeAround(page.now());
        Timeline timeline = timelines.loadTimeline(range);
        ProgramSchedule schedule = schedules.load();
        FleetStatus fleet = statuses.readAll();
        GanttBuilder.Input input =
                new GanttBuilder.Input(schedule, Optional.empty(), timeline, cluster -> fleet.statusOf(cluster)
                        .state());
        boolean isSmall = schedule.clusters().size() <= MAX_CLUSTERS_FOR_AUTO_EXPAND;
        return new ProgramPage(
                page,
                List.of(Zoom.values()),
                selectedZoom,
                new ScheduleFigures(schedule),
                timeline.end().latest().orElse(null),
                GanttBuilder.build(
                        input,
                        selectedZoom == Zoom.ALL ? input.fullRange() : range,
                        page.zone(),
                        wave -> open.isEmpty() ? isSmall : open.contains(wave)),
                timelines.loadAnalysis(),
                summary.listLimitMeters(),
                timeline.holds(),
                summary.isVisible()
                        ? health.listStates().stream()
                                .map(state -> HealthCheckBody.of(state, page.now()))
                                .toList()
                        : List.of(),
                timeline.holds().stream().anyMatch(hold -> hold.scope().value().equals("program")),
                summary.countUnscheduled(schedule),
                summary.isVisible());
    }
}
