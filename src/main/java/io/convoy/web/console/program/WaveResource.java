package io.convoy.web.console.program;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.UrlForm;
import io.convoy.identity.roles.Permission;
import io.convoy.program.assessment.Readiness;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.service.ClusterDates;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.scheduling.service.ProgramSchedule.WaveDates;
import io.convoy.program.scheduling.state.FleetStatus;
import io.convoy.program.scheduling.state.MigrationStatusService;
import io.convoy.program.scheduling.timeline.Timeline;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.program.CallerWaveCommands;
import io.convoy.web.api.program.VisibleSchedule;
import io.convoy.web.api.program.VisibleTimeline;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.PageView;
import io.convoy.web.console.page.Section;
import io.convoy.web.console.page.Slip;
import io.convoy.web.console.page.StateStyle;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Serves the page of one wave (a group of clusters that are started together), which shows what its clusters wait for,
 * and handles the buttons that start and stop it.
 */
@Path("/ui/waves/{name}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class WaveResource {

    private static final int MAX_CLUSTERS_LISTED = 200;

    private final PageSupport pages;
    private final VisibleTimeline timelines;
    private final CallerWaveCommands commands;
    private final VisibleSchedule schedules;
    private final MigrationStatusService statuses;
    private final ProgramSummary summary;

    WaveResource(
            PageSupport pages,
            VisibleTimeline timelines,
            CallerWaveCommands commands,
            VisibleSchedule schedules,
            MigrationStatusService statuses,
            ProgramSummary summary) {
        this.schedules = schedules;
        this.statuses = statuses;
        this.summary = summary;
        this.pages = pages;
        this.timelines = timelines;
        this.commands = commands;
    }

    /** The figures at the top of a wave's page. Unknown times are null. */
    record WaveHeader(
            String name,
            String state,
            long moved,
            int size,
            @Nullable Instant start,
            @Nullable Instant end,
            Slip slip,
            int cutovers,
            long agreedCutovers) {

        static WaveHeader of(Timeline.Wave wave, ProgramSchedule schedule) {
            Optional<WaveDates> dates = schedule.findWave(wave.name());
            Optional<Instant> end = dates.flatMap(WaveDates::end);
            List<ClusterDates> ahead = schedule.clusters().stream()
                    .filter(cluster -> cluster.wave().equals(wave.name())
                            && cluster.cutover().isPresent())
                    .toList();
            return new WaveHeader(
                    wave.name(),
                    WaveActionButton.describeState(wave),
                    wave.count(Timeline.Progress.MOVED::equals),
                    wave.clusters().size(),
                    dates.flatMap(WaveDates::start).orElse(null),
                    end.orElse(null),
                    Slip.between(dates.flatMap(WaveDates::baselineEnd), end),
                    ahead.size(),
                    ahead.stream()
                            .filter(cluster -> cluster.agreed().isPresent())
                            .count());
        }
    }

    /**
     * The template of the wave page, with its clusters and available actions.
     *
     * @param index the wave's index in the migration program, for the link to the editor; -1 if the user may not open
     *     the editor
     */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record WavePage(
            PageView page,
            WaveHeader wave,
            Readiness readiness,
            int index,
            List<WaveClusterRow> clusters,
            List<WaveActionButton> actions)
            implements TemplateInstance {}

    /**
     * Shows a wave. The timeline is loaded for a range of one second, because the range only selects maintenance
     * windows, which this page does not show.
     */
    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showWave(@PathParam("name") String name) {
        PageView page = pages.createView(Section.PROGRAM, "Wave " + name);
        Timeline.Wave wave =
                timelines.loadScheduledTimeline(new Span(page.now(), page.now().plusSeconds(1))).waves().stream()
                        .filter(candidate -> candidate.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> Refusal.notFound(
                                "The program has no wave '" + name + "': the page Program lists them"));
        ProgramSchedule schedule = schedules.load();
        Map<ClusterName, ClusterDates> dates = schedule.byCluster();
        FleetStatus fleet = statuses.readAll();
        List<WaveClusterRow> clusters = wave.clusters().stream()
                .flatMap(bar -> Stream.ofNullable(dates.get(bar.cluster()))
                        .map(cluster -> new WaveClusterRow(
                                cluster,
                                StateStyle.of(fleet.statusOf(bar.cluster()).state()),
                                bar.waitsFor().map(waits -> waits.text()).orElse(""))))
                .sorted(WaveClusterRow.MOVED_LAST)
                .limit(MAX_CLUSTERS_LISTED)
                .toList();
        return new WavePage(
                page,
                WaveHeader.of(wave, schedule),
                schedules.loadReadiness(Optional.of(name)),
                summary.findWaveIndex(name),
                clusters,
                WaveActionButton.listAvailable(wave));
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
        return pages.redirectWithMessage("/ui/waves/" + UrlForm.encodeComponent(name), "Wave " + name + " " + message);
    }
}
