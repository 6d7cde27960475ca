package io.convoy.web.api.plans;

import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves the review queue and its groups of similar plans, and approves many plans at once. */
@Path("/api/v1/reviews")
@Tag(name = "Plans")
class ReviewQueueResource {

    private final ReviewQueue queue;
    private final ReviewGroups groups;
    private final BulkApprovals approvals;

    ReviewQueueResource(ReviewQueue queue, ReviewGroups groups, BulkApprovals approvals) {
        this.queue = queue;
        this.groups = groups;
        this.approvals = approvals;
    }

    /** The request body for approving many plans. */
    public record BulkApprovalRequest(
            @Nullable List<@Nullable PlanToApprove> plans,
            @Nullable String comment) {}

    /** One plan of a bulk approval, identified by the digest that the reviewer has read. */
    public record PlanToApprove(
            @Nullable String cluster, @Nullable String digest) {}

    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(
            summary = "List the clusters whose plans need action, in the program's order. Set `state=all` to list"
                    + " every cluster")
    public Page<ReviewItem> listReviews(
            @BeanParam ReviewFilter filter,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        return Paging.of(limit, after).selectPage(queue.findItems(filter), ReviewItem::cluster);
    }

    @GET
    @Path("/groups")
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "List the groups of similar plans that await approval")
    public Page<ReviewGroup> listGroups(@QueryParam("wave") @Nullable String wave) {
        return new Page<>(groups.listGroups(wave), null);
    }

    @GET
    @Path("/groups/{id}")
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "Show a group's common plan, and each cluster's size, own steps and own risks")
    public ReviewGroupDetail compareGroup(
            @PathParam("id") String id,
            @QueryParam("wave") @Nullable String wave,
            @QueryParam("reference") @Nullable String reference) {
        return groups.compareGroup(id, wave, reference);
    }

    @POST
    @Path("/approvals")
    @RequiresPermission(value = Permission.PLAN_APPROVE, anywhere = true)
    @Operation(
            summary = "Approve the latest plans of up to 500 clusters, each identified by its digest. The response"
                    + " reports the outcome for each plan")
    public Page<ApprovalResult> approvePlans(
            @QueryParam("dryRun") @Nullable String dryRun, @Nullable BulkApprovalRequest request) {
        if (request == null || request.plans() == null) {
            throw Refusal.invalidAt(
                    "/plans", "Send the plans to approve: {\"plans\": [{\"cluster\": …, \"digest\": …}]}");
        }
        List<ReviewedPlan> plans = new ArrayList<>();
        for (PlanToApprove plan : request.plans()) {
            if (plan == null || plan.cluster() == null || plan.digest() == null) {
                throw Refusal.invalidAt("/plans/" + plans.size(), "Each plan needs a cluster and a digest");
            }
            plans.add(new ReviewedPlan(plan.cluster(), plan.digest()));
        }
        return new Page<>(
                BooleanQueryParameter.parse("dryRun", dryRun)
                        ? approvals.preview(plans)
                        : approvals.approve(plans, Objects.requireNonNullElse(request.comment(), "")),
                null);
    }
}
