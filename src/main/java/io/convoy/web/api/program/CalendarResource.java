package io.convoy.web.api.program;

import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.Role;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.scheduling.service.Rehearsals;
import io.convoy.program.scheduling.timeline.CalendarEntry;
import io.convoy.program.scheduling.timeline.CalendarFeed;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/**
 * Serves the migration calendar as JSON and as an iCalendar feed: maintenance windows, change freezes and the expected
 * dates of migrations.
 */
@Path("/api/v1/calendar")
@Blocking
class CalendarResource {

    private static final Duration DEFAULT_PAST = Duration.ofDays(14);
    private static final Duration DEFAULT_FUTURE = Duration.ofDays(92);

    private final VisibleTimeline timelines;
    private final CalendarFeedIssuer feedIssuer;
    private final CallerIdentity caller;
    private final Rehearsals rehearsals;
    private final Clock clock;

    CalendarResource(
            VisibleTimeline timelines,
            CalendarFeedIssuer feedIssuer,
            CallerIdentity caller,
            Rehearsals rehearsals,
            Clock clock) {
        this.timelines = timelines;
        this.feedIssuer = feedIssuer;
        this.caller = caller;
        this.rehearsals = rehearsals;
        this.clock = clock;
    }

    @GET
    @RequiresPermission(value = Permission.CALENDAR_READ, anywhere = true)
    @Operation(
            summary = "List windows, freezes, holds, and each cluster's expected start, cutover, point of no return"
                    + " and end. `from` and `to` set the time range, by default from two weeks ago to three months"
                    + " ahead")
    public Page<CalendarEntry> listEntries(
            @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
        Instant start =
                from == null ? clock.instant().minus(DEFAULT_PAST) : TimelineResource.parseInstant("from", from);
        Instant end =
                to == null ? start.plus(DEFAULT_PAST).plus(DEFAULT_FUTURE) : TimelineResource.parseInstant("to", to);
        return new Page<>(timelines.listCalendarEntries(new Span(start, end)), null);
    }

    @GET
    @RequiresPermission(value = Permission.CALENDAR_READ, anywhere = true)
    @Path("/feed.ics")
    @Produces("text/calendar")
    @Operation(
            summary = "Get the calendar as an iCalendar feed. Calendar applications authenticate by sending a token"
                    + " with the `calendar` role in the `token` query parameter",
            description = "`POST /calendar/feed` creates a URL that contains such a token. Tokens with any other role"
                    + " are rejected in URLs.")
    public String getFeed(@QueryParam("token") @Nullable String token) {
        boolean hasOnlyCalendarRole = caller.grants().all().stream().allMatch(grant -> grant.role() == Role.CALENDAR);
        if (token != null && !hasOnlyCalendarRole) {
            throw Refusal.conflict(
                    "Only tokens of the role calendar are allowed in a URL, because URLs appear in logs");
        }
        Instant now = clock.instant();
        return CalendarFeed.render(
                timelines.listCalendarEntries(new Span(now.minus(DEFAULT_PAST), now.plus(DEFAULT_FUTURE))),
                rehearsals.listClusters(),
                now);
    }

    @POST
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Path("/feed")
    @Operation(
            summary = "Create a feed URL for your calendar application. The feed shows what you are allowed to see,"
                    + " and the URL is valid for one year")
    @APIResponse(
            responseCode = "201",
            description = "The feed",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = CalendarFeedIssuer.Feed.class)))
    public Response createFeed(@Context UriInfo uri) {
        return Response.status(Response.Status.CREATED)
                .entity(feedIssuer.issueFeed(uri))
                .build();
    }
}
