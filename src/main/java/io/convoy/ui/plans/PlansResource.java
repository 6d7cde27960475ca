package io.convoy.ui.plans;

import io.convoy.api.http.CallerPermissions;
import io.convoy.api.http.RequiresPermission;
import io.convoy.api.program.AgendaBody;
import io.convoy.api.program.VisibleActionItems;
import io.convoy.identity.roles.Permission;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanComment;
import io.convoy.plan.review.PlanCommentService;
import io.convoy.plan.review.PlanService;
import io.convoy.ui.page.PageSupport;
import io.convoy.ui.page.PageView;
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

    private static final Set<String> PLAN_ITEM_KINDS = Set.of("REVIEW", "PLAN");
    private static final int MAX_APPROVALS_SHOWN = 200;

    private final PageSupport pages;
    private final VisibleActionItems actionItems;
    private final PlanService plans;
    private final PlanCommentService comments;
    private final CallerPermissions permissions;

    PlansResource(
            PageSupport pages,
            VisibleActionItems actionItems,
            PlanService plans,
            PlanCommentService comments,
            CallerPermissions permissions) {
        this.pages = pages;
        this.actionItems = actionItems;
        this.plans = plans;
        this.comments = comments;
        this.permissions = permissions;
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
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance showPlans() {
        PageView page = pages.createView(Section.PLANS, "Plans");
        List<Approval> approvals = plans.findActiveApprovals().values().stream()
                .filter(approval -> permissions.canSeeCluster(approval.cluster()))
                .sorted(Comparator.comparing(Approval::at).reversed())
                .toList();
        return new PlansPage(
                page,
                actionItems.loadAgenda().items().stream()
                        .filter(item -> PLAN_ITEM_KINDS.contains(item.kind()))
                        .toList(),
                comments.findAllOpen().stream()
                        .filter(comment -> permissions.canSeeCluster(comment.cluster()))
                        .toList(),
                approvals.stream().limit(MAX_APPROVALS_SHOWN).toList(),
                Math.max(0, approvals.size() - MAX_APPROVALS_SHOWN));
    }
}
