package io.convoy.ui.program;

import io.convoy.api.http.CallerPermissions;
import io.convoy.api.http.RequiresPermission;
import io.convoy.api.program.VisibleTimeline;
import io.convoy.chart.GanttChart;
import io.convoy.chart.GanttView;
import io.convoy.identity.roles.Permission;
import io.convoy.program.times.Span;
import io.convoy.ui.page.PageSupport;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Section;
import io.convoy.wave.service.ProgramProgress;
import io.convoy.wave.timeline.Timeline;
import io.convoy.wave.timeline.Timeline.Wave;
import io.convoy.wave.timeline.TrendStore;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the timeline of the fleet's migration, as a Gantt chart and as a table. */
@Path("/ui/program")
@Blocking
@Produces(MediaType.TEXT_HTML)
class ProgramResource {

    /** All waves are expanded by default if together they have at most this many clusters. */
    private static final int MAX_CLUSTERS_FOR_AUTO_EXPAND = 60;

    private final PageSupport pages;
    private final VisibleTimeline timelines;
    private final ProgramProgress progress;
    private final TrendStore trendStore;
    private final CallerPermissions permissions;

    ProgramResource(
            PageSupport pages,
            VisibleTimeline timelines,
            ProgramProgress progress,
            TrendStore trendStore,
            CallerPermissions permissions) {
        this.pages = pages;
        this.timelines = timelines;
        this.progress = progress;
        this.trendStore = trendStore;
        this.permissions = permissions;
    }

    /**
     * The template of the page with the fleet's migration timeline.
     *
     * @param zooms the available zoom levels
     * @param end the median forecast for the end of the whole migration; null while it is unknown
     * @param latest the 90th-percentile forecast for that end
     */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ProgramPage(
            PageView page,
            List<Zoom> zooms,
            Zoom zoom,
            @Nullable Instant end,
            @Nullable Instant latest,
            RawString chart,
            List<WaveTableRow> waves,
            List<LimitRow> limits,
            List<HoldRow> holds)
            implements TemplateInstance {}

    /** A table row for an active hold, which pauses the migration of the clusters in its scope. */
    record HoldRow(String scope, String description) {}

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showProgram(
            @QueryParam("zoom") @Nullable String zoom, @QueryParam("open") @Nullable List<String> open) {
        PageView page = pages.createView(Section.PROGRAM, "Program");
        Zoom selectedZoom = Zoom.parseOrAll(zoom);
        Span visibleRange = selectedZoom.rangeAround(page.now());
        Timeline timeline = timelines.loadTimeline(visibleRange);
        Predicate<String> isExpanded = expandedWaves(timeline, open == null ? List.of() : open);
        GanttView ganttView = new GanttView(
                selectedZoom == Zoom.ALL ? timeline.fullRange() : visibleRange,
                page.zone(),
                isExpanded,
                name -> "/ui/clusters/" + name);
        return new ProgramPage(
                page,
                List.of(Zoom.values()),
                selectedZoom,
                timeline.end().likely().orElse(null),
                timeline.end().latest().orElse(null),
                new RawString(GanttChart.render(timeline, ganttView)),
                timeline.waves().stream()
                        .map(wave -> new WaveTableRow(wave, isExpanded.test(wave.name())))
                        .toList(),
                permissions.canSeeAllClusters()
                        ? LimitRow.of(progress.listLimitUsage(), trendStore.listLimitSamples(), page.now())
                        : List.of(),
                timeline.holds().stream()
                        .map(hold -> new HoldRow(hold.scope().value(), GanttChart.describeHold(hold, page.zone())))
                        .toList());
    }

    /**
     * Returns which waves are expanded: the requested ones or, by default, all waves of a small program and none of a
     * large one.
     */
    private static Predicate<String> expandedWaves(Timeline timeline, List<String> requestedWaves) {
        boolean isSmallProgram = timeline.waves().stream()
                        .map(Wave::clusters)
                        .mapToInt(List::size)
                        .sum()
                <= MAX_CLUSTERS_FOR_AUTO_EXPAND;
        return name -> requestedWaves.isEmpty() ? isSmallProgram : requestedWaves.contains(name);
    }
}
