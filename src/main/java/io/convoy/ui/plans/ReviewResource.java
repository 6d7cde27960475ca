package io.convoy.ui.plans;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.RequiresPermission;
import io.convoy.api.identity.FourEyesPolicy;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.Refusal;
import io.convoy.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.plan.review.PlanCommentService;
import io.convoy.plan.review.PlanReviewAssembler;
import io.convoy.plan.review.PlanRevision;
import io.convoy.plan.review.PlanService;
import io.convoy.ui.page.PageSupport;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the review page of a plan, and handles its forms for comments and approvals. */
@Path("/ui/clusters/{name}/plans/{revision}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class ReviewResource {

    private final PageSupport pages;
    private final PlanService plans;
    private final PlanReviewAssembler reviews;
    private final PlanCommentService comments;
    private final FourEyesPolicy fourEyes;
    private final CallerIdentity caller;

    ReviewResource(
            PageSupport pages,
            PlanService plans,
            PlanReviewAssembler reviews,
            PlanCommentService comments,
            FourEyesPolicy fourEyes,
            CallerIdentity caller) {
        this.pages = pages;
        this.plans = plans;
        this.reviews = reviews;
        this.comments = comments;
        this.fourEyes = fourEyes;
        this.caller = caller;
    }

    /** The template of the review page. */
    @CheckedTemplate(basePath = "plans", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ReviewPage(PageView page, ReviewView plan) implements TemplateInstance {}

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance showReview(@PathParam("name") ClusterName name, @PathParam("revision") String revision) {
        PageView page = pages.createView(Section.PLANS, "Plan of " + name).withoutLiveUpdates();
        return new ReviewPage(page, new ReviewView(reviews.assembleReview(plans.requireRevision(name, revision))));
    }

    @POST
    @Path("/comments")
    @RequiresPermission(Permission.PLAN_COMMENT)
    @Operation(hidden = true)
    public Response addComment(
            @PathParam("name") ClusterName name,
            @PathParam("revision") String revision,
            @FormParam("step") @Nullable String step,
            @FormParam("text") @Nullable String text) {
        Optional<StepId> stepId =
                Optional.ofNullable(step).filter(id -> !id.isBlank()).map(StepId::parse);
        comments.addComment(plans.requireRevision(name, revision), stepId, text == null ? "" : text, caller.actor());
        return redirectToReview(name, revision, stepId.map(StepId::value).orElse("comments"), "Your comment was added");
    }

    @POST
    @Path("/comments/{id: \\d{1,18}}")
    @RequiresPermission(Permission.PLAN_COMMENT)
    @Operation(hidden = true)
    public Response resolveComment(
            @PathParam("name") ClusterName name,
            @PathParam("revision") String revision,
            @PathParam("id") long id,
            @FormParam("answer") @Nullable String answer) {
        comments.resolveComment(name, id, answer == null ? "" : answer, caller.actor());
        return redirectToReview(name, revision, "comment-" + id, "The comment is resolved");
    }

    @POST
    @Path("/approval")
    @RequiresPermission(Permission.PLAN_APPROVE)
    @Operation(hidden = true)
    public Response approvePlan(
            @PathParam("name") ClusterName name,
            @PathParam("revision") String revision,
            @FormParam("digest") @Nullable String digest,
            @FormParam("comment") @Nullable String comment) {
        PlanRevision plan = plans.requireRevision(name, revision);
        fourEyes.checkApproval(plan);
        plans.approvePlan(name, plan.revision(), parseDigest(digest), comment == null ? "" : comment, caller.actor());
        return redirectToReview(
                name, revision, "page", "Revision " + plan.revision() + " of the plan of " + name + " is approved");
    }

    private static Digest parseDigest(@Nullable String text) {
        try {
            return new Digest(text == null ? "" : text);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/digest", "This form lacks the digest of the plan: open the plan again");
        }
    }

    @POST
    @Path("/approval/withdrawal")
    @RequiresPermission(Permission.PLAN_APPROVE)
    @Operation(hidden = true)
    public Response withdrawApproval(@PathParam("name") ClusterName name, @PathParam("revision") String revision) {
        plans.withdrawApproval(name, plans.requireRevision(name, revision).revision(), caller.actor());
        return redirectToReview(name, revision, "page", "The approval of the plan of " + name + " is withdrawn");
    }

    private Response redirectToReview(ClusterName name, String revision, String anchor, String message) {
        return pages.redirectWithMessage("/ui/clusters/" + name + "/plans/" + revision + "#" + anchor, message);
    }
}
