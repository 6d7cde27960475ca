package io.convoy.ui.plans;

import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Needs;
import io.convoy.api.program.AgendaBody;
import io.convoy.api.program.SeenAgenda;
import io.convoy.identity.roles.Permission;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanComment;
import io.convoy.plan.review.PlanCommentService;
import io.convoy.plan.review.PlanService;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves the page that lists the plans awaiting review and the active approvals. */
@Path("/ui/plans")
@Blocking
@Produces(MediaType.TEXT_HTML)
class PlansResource {

    private static final Set<String> ABOUT_PLANS = Set.of("REVIEW", "PLAN");
    private static final int MOST_SHOWN = 200;

    private final Pages pages;
    private final SeenAgenda agenda;
    private final PlanService plans;
    private final PlanCommentService comments;
    private final CallerRights rights;

    PlansResource(Pages pages, SeenAgenda agenda, PlanService plans, PlanCommentService comments, CallerRights rights) {
        this.pages = pages;
        this.agenda = agenda;
        this.plans = plans;
        this.comments = comments;
        this.rights = rights;
    }

    /**
     * The template of the plans page.
     *
     * @param waiting the action items for plans that must be created or reviewed
     * @param open the unresolved comments, which block an approval
     * @param approvals the active approvals, newest first
     * @param more the number of approvals that are not shown
     */
    @CheckedTemplate(basePath = "plans", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record PlansPage(
            PageView page, List<AgendaBody.Item> waiting, List<PlanComment> open, List<Approval> approvals, int more)
            implements TemplateInstance {}

    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance page() {
        PageView page = pages.of(Section.PLANS, "Plans");
        List<Approval> approvals = plans.findActiveApprovals().values().stream()
                .filter(approval -> rights.see(approval.cluster()))
                .sorted(Comparator.comparing(Approval::at).reversed())
                .toList();
        return new PlansPage(
                page,
                agenda.present().items().stream()
                        .filter(item -> ABOUT_PLANS.contains(item.kind()))
                        .toList(),
                comments.findAllOpen().stream()
                        .filter(comment -> rights.see(comment.cluster()))
                        .toList(),
                approvals.stream().limit(MOST_SHOWN).toList(),
                Math.max(0, approvals.size() - MOST_SHOWN));
    }
}
