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
import io.convoy.wave.timeline.Trends;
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

/** The page that people open first in the morning. */
@Path("/ui")
@Blocking
@Produces(MediaType.TEXT_HTML)
class TodayResource {

    private final Pages pages;
    private final SeenAgenda agenda;
    private final SeenTimeline timelines;
    private final Trends trends;

    TodayResource(Pages pages, SeenAgenda agenda, SeenTimeline timelines, Trends trends) {
        this.pages = pages;
        this.agenda = agenda;
        this.timelines = timelines;
        this.trends = trends;
    }

    /**
     * What needs somebody now.
     *
     * @param end likely end of the program; null where it is over, and while the end is unknown
     * @param latest by which it has ended nine times out of ten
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
        PageView page = pages.of(Section.TODAY, "What needs somebody now");
        AgendaBody present = agenda.present();
        Outcome end = present.standings().remaining() > 0 ? timelines.end() : Outcome.UNKNOWN;
        return new TodayPage(
                page,
                present.standings(),
                end.likely().orElse(null),
                end.latest().orElse(null),
                end.likely().flatMap(likely -> Drift.of(likely, trends.ends())).orElse(null),
                present.items().stream().map(MatterRow::new).toList());
    }
}
