package io.convoy.ui.calendar;

import io.convoy.api.http.Needs;
import io.convoy.api.program.CalendarAddresses;
import io.convoy.api.program.SeenTimeline;
import io.convoy.identity.roles.Permission;
import io.convoy.program.times.Span;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the calendar page, which lists windows, change freezes and expected migrations by day. */
@Path("/ui/calendar")
@Blocking
@Produces(MediaType.TEXT_HTML)
class CalendarResource {

    private static final int DAYS = 14;

    private final Pages pages;
    private final SeenTimeline timelines;
    private final CalendarAddresses addresses;

    CalendarResource(Pages pages, SeenTimeline timelines, CalendarAddresses addresses) {
        this.pages = pages;
        this.timelines = timelines;
        this.addresses = addresses;
    }

    /** The template for two weeks of the calendar. */
    @CheckedTemplate(basePath = "calendar", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record CalendarPage(PageView page, List<CalendarDay> days, LocalDate earlier, LocalDate later)
            implements TemplateInstance {}

    /** The template that shows the URL of a new calendar feed. The URL is shown only once. */
    @CheckedTemplate(basePath = "calendar", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record FeedPage(PageView page, CalendarAddresses.Feed feed) implements TemplateInstance {}

    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance page(@QueryParam("from") @Nullable String from) {
        PageView page = pages.of(Section.CALENDAR, "Calendar");
        LocalDate first = day(from, LocalDate.ofInstant(page.now(), page.zone()));
        LocalDate end = first.plusDays(DAYS);
        Span view = new Span(
                first.atStartOfDay(page.zone()).toInstant(),
                end.atStartOfDay(page.zone()).toInstant());
        return new CalendarPage(
                page, CalendarDay.of(timelines.days(view), view, page.zone()), first.minusDays(DAYS), end);
    }

    private static LocalDate day(@Nullable String text, LocalDate today) {
        try {
            return text == null || !text.matches("\\d{4}-.*") ? today : LocalDate.parse(text);
        } catch (DateTimeException e) {
            return today;
        }
    }

    @POST
    @Path("/feed")
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance subscribe(@Context UriInfo uri) {
        return new FeedPage(
                pages.of(Section.CALENDAR, "Subscribe to the calendar").still(), addresses.create(uri));
    }
}
