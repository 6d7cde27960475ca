package io.convoy.ui.today;

import io.convoy.api.http.Needs;
import io.convoy.api.program.AgendaBody;
import io.convoy.api.program.SeenAgenda;
import io.convoy.api.program.SeenTimeline;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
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

    private final Pages pages;
    private final SeenAgenda agenda;
    private final SeenTimeline timelines;
    private final TrendStore trends;

    TodayResource(Pages pages, SeenAgenda agenda, SeenTimeline timelines, TrendStore trends) {
        this.pages = pages;
        this.agenda = agenda;
        this.timelines = timelines;
        this.trends = trends;
    }

    /**
     * The template of the start page.
     *
     * @param end the program's P50 end; null if the program has finished or the end is unknown
     * @param latest the program's P90 end
     * @param drift how the expected end has changed over the last week
     * @param matters the open action items
     */
    @CheckedTemplate(basePath = "today", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record TodayPage(
            PageView page,
            Standings standings,
            @Nullable Instant end,
            @Nullable Instant latest,
            @Nullable Drift drift,
            List<MatterRow> matters)
            implements TemplateInstance {}

    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance page() {
        PageView page = pages.of(Section.TODAY, "What needs attention now");
        AgendaBody present = agenda.present();
        Outcome end = present.standings().remaining() > 0 ? timelines.end() : Outcome.UNKNOWN;
        return new TodayPage(
                page,
                present.standings(),
                end.likely().orElse(null),
                end.latest().orElse(null),
                end.likely().flatMap(likely -> Drift.of(likely, trends.listEndSamples())).orElse(null),
                present.items().stream().map(MatterRow::new).toList());
    }
}
