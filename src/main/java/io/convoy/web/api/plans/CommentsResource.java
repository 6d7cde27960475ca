package io.convoy.web.api.plans;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.plan.review.PlanComment;
import io.convoy.migration.plan.review.PlanCommentService;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.inventory.ClusterLookup;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Manages the review comments on a cluster's plans. */
@Path("/api/v1/clusters/{name}/comments")
@Tag(name = "Plans")
class CommentsResource {

    private final ClusterLookup clusters;
    private final PlanService plans;
    private final PlanCommentService comments;
    private final CallerComments callerComments;
    private final CallerIdentity caller;

    CommentsResource(
            ClusterLookup clusters,
            PlanService plans,
            PlanCommentService comments,
            CallerComments callerComments,
            CallerIdentity caller) {
        this.clusters = clusters;
        this.plans = plans;
        this.comments = comments;
        this.callerComments = callerComments;
        this.caller = caller;
    }

    /**
     * The request body for a new comment.
     *
     * @param revision the plan revision that the comment refers to; the latest if absent
     * @param step the step that the comment refers to; the whole plan if absent
     */
    public record CommentOrder(
            @Nullable String revision,
            @Nullable String step,
            @Nullable String text) {}

    /** The request body for resolving a comment. */
    public record Answer(@Nullable String answer) {}

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(summary = "Comments on all revisions of the cluster's plan, oldest first")
    public Page<CommentBody> listComments(@PathParam("name") String name) {
        return new Page<>(
                comments.findByCluster(requireClusterName(name)).stream()
                        .map(CommentBody::of)
                        .toList(),
                null);
    }

    @POST
    @RequiresPermission(Permission.PLAN_COMMENT)
    @Operation(
            summary = "Comment on a plan or one of its steps. Until the comment is resolved, the plan cannot be"
                    + " approved and the cluster's migration does not start")
    @APIResponse(
            responseCode = "201",
            description = "The comment",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = CommentBody.class)))
    public Response addComment(@PathParam("name") String name, @Nullable CommentOrder request) {
        if (request == null || request.text() == null) {
            throw Refusal.invalidAt("/text", "Send what you want to say: {\"text\": …, \"step\": …}");
        }
        String revision = Optional.ofNullable(request.revision()).orElse(PlanService.LATEST);
        PlanComment comment = comments.addComment(
                plans.requireRevision(requireClusterName(name), revision),
                Optional.ofNullable(request.step()).map(StepId::parse),
                request.text(),
                caller.actor());
        return Response.status(Response.Status.CREATED)
                .entity(CommentBody.of(comment))
                .build();
    }

    @PUT
    @RequiresPermission(Permission.PLAN_COMMENT)
    @Path("/{id}/resolution")
    @Operation(summary = "Resolve a comment")
    public CommentBody resolveComment(
            @PathParam("name") String name, @PathParam("id") long id, @Nullable Answer answer) {
        String answerText = answer == null || answer.answer() == null ? "" : answer.answer();
        return CommentBody.of(callerComments.resolveComment(requireClusterName(name), id, answerText));
    }

    @DELETE
    @RequiresPermission(Permission.PLAN_COMMENT)
    @Path("/{id}/resolution")
    @Operation(summary = "Reopen a comment")
    public CommentBody reopenComment(@PathParam("name") String name, @PathParam("id") long id) {
        return CommentBody.of(comments.reopenComment(requireClusterName(name), id, caller.actor()));
    }

    private ClusterName requireClusterName(String name) {
        return clusters.requireCluster(name).cluster().name();
    }
}
