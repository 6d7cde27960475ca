package io.convoy.web.api.plans;

import io.convoy.common.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.plan.document.PlanMarkdown;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.review.PlanRevision;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.identity.FourEyesPolicy;
import io.convoy.web.api.inventory.ClusterLookup;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Creates, serves, compares and approves the change plans of one cluster. */
@Path("/api/v1/clusters/{name}/plans")
@Tag(name = "Plans")
class PlanResource {

    private final ClusterLookup clusters;
    private final PlanService plans;
    private final CallerIdentity caller;
    private final FourEyesPolicy fourEyes;

    PlanResource(ClusterLookup clusters, PlanService plans, CallerIdentity caller, FourEyesPolicy fourEyes) {
        this.clusters = clusters;
        this.plans = plans;
        this.caller = caller;
        this.fourEyes = fourEyes;
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(summary = "All revisions of the plan, newest first")
    public Page<PlanSummary> listRevisions(
            @PathParam("name") String name,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        return Paging.of(limit, after)
                .selectPage(
                        plans.listRevisions(requireClusterName(name)).stream()
                                .map(PlanSummary::of)
                                .toList(),
                        summary -> String.valueOf(summary.revision()));
    }

    @POST
    @RequiresPermission(Permission.PLAN_MAKE)
    @Consumes(MediaType.WILDCARD)
    @Operation(summary = "Read the cluster's state and create a plan. The request needs no body")
    @APIResponse(
            responseCode = "201",
            description = "A new revision was created. The response is its `PlanBody`.",
            content =
                    @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = PlanBody.class)))
    @APIResponse(
            responseCode = "200",
            description = "Nothing has changed since the latest revision. The response is that revision's `PlanBody`.",
            content =
                    @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = PlanBody.class)))
    @APIResponse(responseCode = "409", description = "The cluster has no target, or its strategy is unknown")
    public Response createPlan(@PathParam("name") String name, @Context UriInfo uri) {
        PlanService.PlanningResult result = plans.createPlan(requireClusterName(name), caller.actor());
        URI location = uri.getAbsolutePathBuilder()
                .path(String.valueOf(result.revision().revision()))
                .build();
        return Response.status(result.created() ? Response.Status.CREATED : Response.Status.OK)
                .location(location)
                .entity(toBody(result.revision()))
                .build();
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/{revision}")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Get one revision of the plan as JSON, `application/yaml` or `text/markdown`. `revision` is a"
                    + " number or `latest`")
    @APIResponse(responseCode = "200", description = "A PlanBody, the canonical YAML, or the text for reviewers")
    public PlanBody getJson(@PathParam("name") String name, @PathParam("revision") String revision) {
        return toBody(plans.requireRevision(requireClusterName(name), revision));
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/{revision}")
    @Produces("application/yaml;qs=0.9")
    public String getYaml(@PathParam("name") String name, @PathParam("revision") String revision) {
        return PlanSerializer.toYaml(
                plans.requireRevision(requireClusterName(name), revision).plan());
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/{revision}")
    @Produces("text/markdown;qs=0.8")
    public String getMarkdown(@PathParam("name") String name, @PathParam("revision") String revision) {
        return PlanMarkdown.render(
                plans.requireRevision(requireClusterName(name), revision).plan());
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/{revision}/diff")
    @Operation(summary = "Compare a plan revision with the revision given in `against`, by default the previous one")
    public PlanDifferenceBody compareRevisions(
            @PathParam("name") String name,
            @PathParam("revision") String revision,
            @QueryParam("against") @Nullable String against) {
        ClusterName cluster = requireClusterName(name);
        PlanRevision later = plans.requireRevision(cluster, revision);
        String baseRevision = Optional.ofNullable(against).orElse(String.valueOf(later.revision() - 1));
        return PlanDifferenceBody.of(plans.requireRevision(cluster, baseRevision), later);
    }

    @PUT
    @RequiresPermission(Permission.PLAN_APPROVE)
    @Path("/{revision}/approval")
    @Operation(summary = "Approve the plan with this digest")
    @APIResponse(responseCode = "200", description = "An ApprovalBody")
    @APIResponse(
            responseCode = "409",
            description = "The digest does not match the plan, or the plan is blocked or stale. `problems` lists the"
                    + " facts that have changed since planning.")
    public ApprovalBody approvePlan(
            @PathParam("name") String name, @PathParam("revision") String revision, @Nullable ApprovalRequest request) {
        ApprovalRequest requestOrEmpty = request == null ? new ApprovalRequest(null, null) : request;
        ClusterName cluster = requireClusterName(name);
        PlanRevision plan = plans.requireRevision(cluster, revision);
        fourEyes.checkApproval(plan);
        return ApprovalBody.of(plans.approvePlan(
                cluster,
                plan.revision(),
                requestOrEmpty.parseDigest(),
                requestOrEmpty.commentOrEmpty(),
                caller.actor()));
    }

    @PUT
    @RequiresPermission(Permission.PLAN_APPROVE)
    @Path("/{revision}/refusal")
    @Operation(
            summary = "Decline the latest revision, identified by its digest, so that the migration starts with the"
                    + " earlier, approved revision")
    @APIResponse(
            responseCode = "200",
            description = "The response is the `ApprovalBody` of the approval that remains in effect.")
    @APIResponse(
            responseCode = "409",
            description = "The revision has another digest or is not the latest, or no earlier revision is approved")
    public ApprovalBody declineRevision(
            @PathParam("name") String name, @PathParam("revision") String revision, @Nullable ApprovalRequest request) {
        ApprovalRequest requestOrEmpty = request == null ? new ApprovalRequest(null, null) : request;
        PlanRevision newer = plans.requireRevision(requireClusterName(name), revision);
        PlanRevision approved = plans.requireEarlierApprovedRevision(newer);
        fourEyes.checkApproval(approved);
        return ApprovalBody.of(plans.keepApproval(
                approved, newer, requestOrEmpty.parseDigest(), requestOrEmpty.commentOrEmpty(), caller.actor()));
    }

    @DELETE
    @RequiresPermission(Permission.PLAN_APPROVE)
    @Path("/{revision}/approval")
    @Operation(summary = "Withdraw the approval")
    @APIResponse(responseCode = "204", description = "The approval was withdrawn")
    public void withdrawApproval(@PathParam("name") String name, @PathParam("revision") String revision) {
        ClusterName cluster = requireClusterName(name);
        plans.withdrawApproval(cluster, plans.requireRevision(cluster, revision).revision(), caller.actor());
    }

    private ClusterName requireClusterName(String name) {
        return clusters.requireCluster(name).cluster().name();
    }

    private PlanBody toBody(PlanRevision revision) {
        return PlanBody.of(revision, plans.findActiveApproval(revision.cluster(), revision.revision()));
    }
}
