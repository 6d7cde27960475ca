package io.convoy.web.api.program;

import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Permission;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.timeline.CalendarEntry;
import io.convoy.program.scheduling.timeline.Timeline;
import io.convoy.program.scheduling.timeline.TimelineService;
import io.convoy.program.simulation.forecast.TimeAnalysis;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.CallerPermissions;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Provides the timeline and calendar of the fleet's migration without the parts that the caller may not see. The API
 * and the console share it.
 */
@ApplicationScoped
public class VisibleTimeline {

    /** How long a request waits for the first forecast of end dates after the scheduling rules have changed. */
    private static final Duration FORECAST_TIMEOUT = Duration.ofSeconds(20);

    /**
     * How long a request that needs only the end date of the fleet's migration waits for the forecast. The timeout is
     * short, because such requests are frequent.
     */
    private static final Duration END_FORECAST_TIMEOUT = Duration.ofMillis(300);

    private final TimelineService timelines;
    private final CallerIdentity caller;
    private final CallerPermissions permissions;

    VisibleTimeline(TimelineService timelines, CallerIdentity caller, CallerPermissions permissions) {
        this.timelines = timelines;
        this.caller = caller;
        this.permissions = permissions;
    }

    public Timeline loadTimeline(Span span) {
        return TenantRedactor.redactTimeline(timelines.currentTimeline(span, FORECAST_TIMEOUT), permissions);
    }

    /** The analysis sums up all clusters, so it is empty for a caller who may see only some. */
    public TimeAnalysis loadAnalysis() {
        return permissions.canSeeAllClusters() ? timelines.readAnalysis() : TimeAnalysis.NONE;
    }

    /**
     * Returns the timeline without waiting for a forecast. It therefore lacks the P90 end dates and the critical chain
     * (the migrations that determine the end date).
     */
    public Timeline loadScheduledTimeline(Span span) {
        return TenantRedactor.redactTimeline(timelines.scheduledTimeline(span), permissions);
    }

    /**
     * Returns when the migration of the clusters that the caller may see is expected to end. The P90 date may be
     * missing, because this method waits only briefly for the forecast.
     */
    public Timeline.Outcome forecastEnd() {
        return permissions.canSeeAllClusters()
                ? timelines.forecastEnd(END_FORECAST_TIMEOUT)
                : TenantRedactor.redactTimeline(
                                timelines.currentTimeline(new Span(Instant.EPOCH, Instant.EPOCH), END_FORECAST_TIMEOUT),
                                permissions)
                        .end();
    }

    /**
     * Returns the calendar entries of the clusters that the caller may see, and the entries that apply to all clusters.
     */
    public List<CalendarEntry> listCalendarEntries(Span span) {
        boolean canSeeAll = caller.grants().allows(Permission.CALENDAR_READ, FleetLocation.FLEET);
        return CalendarEntry.listInRange(timelines.scheduledTimeline(span), span).stream()
                .filter(entry -> canSeeAll || isVisible(entry))
                .toList();
    }

    /**
     * Returns whether a caller without fleet-wide access may see the entry. An entry that is not about one cluster is
     * visible only if it has no cluster selector and is not a hold (a pause of migrations).
     */
    private boolean isVisible(CalendarEntry entry) {
        return entry.cluster()
                .map(cluster -> permissions.hasPermission(Permission.CALENDAR_READ, cluster))
                .orElse(entry.kind() != CalendarEntry.Kind.HOLD
                        && entry.select().isEmpty());
    }
}
