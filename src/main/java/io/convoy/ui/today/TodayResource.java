package io.convoy.ui.today;

import io.convoy.api.http.RequiresPermission;
import io.convoy.api.program.AgendaBody;
import io.convoy.api.program.VisibleActionItems;
import io.convoy.api.program.VisibleTimeline;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.PageSupport;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Section;
import io.convoy.wave.timeline.Timeline.Outcome;
import io.convoy.wave.timeline.TrendStore;
import io.convoy.wave.today.Standings;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the console's start page, which lists the open action items. */
@Path("/ui")
@Blocking
@Produces(MediaType.TEXT_HTML)
class TodayResource {

    private final PageSupport pages;
    private final VisibleActionItems actionItems;
    private final VisibleTimeline timelines;
    private final TrendStore trendStore;

    TodayResource(PageSupport pages, VisibleActionItems actionItems, VisibleTimeline timelines, TrendStore trendStore) {
        this.pages = pages;
        this.actionItems = actionItems;
        this.timelines = timelines;
        this.trendStore = trendStore;
    }

    /**
     * The template of the start page.
     *
     * @param standings the number of clusters in each migration state
     * @param end the median forecast for the end of the fleet's migration; null if it has finished or the end is
     *     unknown
     * @param latest the 90th-percentile forecast for that end
     * @param drift how the expected end has changed over the last week
     */
    @CheckedTemplate(basePath = "today", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record TodayPage(
            PageView page,
            Standings standings,
            @Nullable Instant end,
            @Nullable Instant latest,
            @Nullable ForecastShift drift,
            List<ActionItemRow> actionItems)
            implements TemplateInstance {}

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showToday() {
        PageView page = pages.createView(Section.TODAY, "What needs attention now");
        AgendaBody currentItems = actionItems.loadAgenda();
        Outcome end = currentItems.standings().remaining() > 0 ? timelines.forecastEnd() : Outcome.UNKNOWN;
        return new TodayPage(
                page,
                currentItems.standings(),
                end.likely().orElse(null),
                end.latest().orElse(null),
                end.likely()
                        .flatMap(likely -> ForecastShift.of(likely, trendStore.listEndSamples()))
                        .orElse(null),
                currentItems.items().stream().map(ActionItemRow::new).toList());
    }
}
