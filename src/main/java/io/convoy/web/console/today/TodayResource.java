package io.convoy.web.console.today;

import io.convoy.identity.roles.Permission;
import io.convoy.program.assessment.Readiness;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.scheduling.timeline.TrendStore;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.program.VisibleActionItems;
import io.convoy.web.api.program.VisibleSchedule;
import io.convoy.web.api.program.VisibleTimeline;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.PageView;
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
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console's start page, which shows the state of the fleet's migration and what needs an operator's action.
 */
@Path("/ui")
@Blocking
@Produces(MediaType.TEXT_HTML)
class TodayResource {

    private final PageSupport pages;
    private final VisibleActionItems actionItems;
    private final VisibleTimeline timelines;
    private final TrendStore trendStore;
    private final VisibleSchedule schedules;
    private final CallerPermissions permissions;

    TodayResource(
            PageSupport pages,
            VisibleActionItems actionItems,
            VisibleTimeline timelines,
            TrendStore trendStore,
            VisibleSchedule schedules,
            CallerPermissions permissions) {
        this.pages = pages;
        this.actionItems = actionItems;
        this.timelines = timelines;
        this.trendStore = trendStore;
        this.schedules = schedules;
        this.permissions = permissions;
    }

    /**
     * The template of the start page.
     *
     * @param latest the 90th-percentile forecast for the end of the fleet's migration; null until it is computed
     * @param drift how the expected end has changed over the last week
     */
    @CheckedTemplate(basePath = "today", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record TodayPage(
            PageView page,
            OverviewView view,
            Readiness readiness,
            @Nullable Instant latest,
            @Nullable ForecastShift drift)
            implements TemplateInstance {}

    /**
     * Shows the start page. The {@code view} parameter only stops {@code TenantLandingFilter} from redirecting a
     * tenant's user to the customer page. It is declared here because unknown parameters are rejected.
     */
    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showToday(@QueryParam("view") @Nullable String requestedView) {
        PageView page = pages.createView(Section.TODAY, Section.TODAY.title());
        ProgramSchedule schedule = schedules.load();
        OverviewView view = OverviewView.of(actionItems.loadOverview(schedule), schedule);
        // The forecast and its history cover the whole fleet, so only users who may see every cluster get them.
        Optional<Instant> fleetEnd = schedule.end()
                .filter(end ->
                        schedule.status() == ProgramSchedule.Status.SCHEDULED && permissions.canSeeAllClusters());
        return new TodayPage(
                page,
                view,
                schedules.loadReadiness(Optional.empty()),
                fleetEnd.flatMap(end -> timelines.forecastEnd().latest()).orElse(null),
                fleetEnd.flatMap(end -> ForecastShift.of(end, trendStore.listEndSamples()))
                        .orElse(null));
    }
}
