package io.convoy.api.program;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.Needs;
import io.convoy.api.http.Page;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.Role;
import io.convoy.program.times.Span;
import io.convoy.wave.timeline.CalendarEntry;
import io.convoy.wave.timeline.CalendarFeed;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves windows, freezes and expected migrations as JSON and as an iCalendar feed. */
@Path("/api/v1/calendar")
@Blocking
class CalendarResource {

    private static final Duration BACK = Duration.ofDays(14);
    private static final Duration AHEAD = Duration.ofDays(92);

    private final SeenTimeline timelines;
    private final CalendarAddresses addresses;
    private final CallerIdentity caller;
    private final Clock clock;

    CalendarResource(SeenTimeline timelines, CalendarAddresses addresses, CallerIdentity caller, Clock clock) {
        this.timelines = timelines;
        this.addresses = addresses;
        this.caller = caller;
        this.clock = clock;
    }

    @GET
    @Needs(value = Permission.CALENDAR_READ, anywhere = true)
    @Operation(
            summary =
                    "Windows, freezes, holds, and when clusters are expected to begin, change over, pass their point of no return"
                            + " and end; from= to= (from two weeks ago, for three months)")
    public Page<CalendarEntry> entries(
            @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
        Instant begin = from == null ? clock.instant().minus(BACK) : TimelineResource.instant("from", from);
        Instant end = to == null ? begin.plus(BACK).plus(AHEAD) : TimelineResource.instant("to", to);
        return new Page<>(timelines.days(new Span(begin, end)), null);
    }

    @GET
    @Needs(value = Permission.CALENDAR_READ, anywhere = true)
    @Path("/feed.ics")
    @Produces("text/calendar")
    @Operation(
            summary =
                    "The same as iCalendar, for programs that subscribe. They send a token of the role calendar as token=",
            description = "POST /calendar/feed makes such an address. Other tokens are refused in addresses.")
    public String feed(@QueryParam("token") @Nullable String token) {
        boolean forCalendars = caller.grants().all().stream().allMatch(grant -> grant.role() == Role.CALENDAR);
        if (token != null && !forCalendars) {
            throw Refusal.conflict("Only tokens of the role calendar are allowed in a URL, because URLs appear in logs");
        }
        Instant now = clock.instant();
        return CalendarFeed.render(timelines.days(new Span(now.minus(BACK), now.plus(AHEAD))), now);
    }

    @POST
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Path("/feed")
    @Operation(
            summary =
                    "Make an address for your own calendar program. It shows what you may see, and is valid for a year")
    public Response subscribe(@Context UriInfo uri) {
        return Response.status(Response.Status.CREATED)
                .entity(addresses.create(uri))
                .build();
    }
}
