package io.convoy.web.api.runs;

import io.convoy.identity.roles.Permission;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.plans.ApprovalRequest;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** Serves the amendments of a run, which change its remaining steps. */
@Path("/api/v1/runs/{id}/amendments")
@Blocking
class AmendmentsResource {

    private static final ApprovalRequest EMPTY = new ApprovalRequest(null, null);

    private final CallerAmendments amendments;

    AmendmentsResource(CallerAmendments amendments) {
        this.amendments = amendments;
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(summary = "A run's amendments, newest first")
    public Page<AmendmentBody> listAmendments(
            @PathParam("id") String id,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        return Paging.of(limit, after)
                .selectPage(
                        amendments.listAmendments(amendments.requireRun(id)),
                        amendment -> String.valueOf(amendment.number()));
    }

    @POST
    @RequiresPermission(Permission.PLAN_MAKE)
    @Operation(
            summary =
                    "Plan the rest of the run again now. Returns 409 if nothing has changed, or the change cannot be amended")
    public AmendmentBody proposeAmendment(@PathParam("id") String id) {
        return amendments.propose(amendments.requireRun(id));
    }

    @GET
    @Path("/{number}/plan")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(summary = "The whole amended plan, as YAML")
    @APIResponse(
            responseCode = "200",
            description = "The plan",
            content = @Content(mediaType = "application/yaml", schema = @Schema(implementation = String.class)))
    public Response getAmendedPlan(@PathParam("id") String id, @PathParam("number") String number) {
        return Response.ok(amendments.readPlan(amendments.requireRun(id), number), "application/yaml")
                .build();
    }

    @PUT
    @Path("/{number}/approval")
    @RequiresPermission(Permission.PLAN_APPROVE)
    @Operation(summary = "Approve an amendment by its digest. Returns 409 if the cluster has changed again")
    public AmendmentBody approveAmendment(
            @PathParam("id") String id, @PathParam("number") String number, @Nullable ApprovalRequest request) {
        return amendments.approve(amendments.requireRun(id), number, Objects.requireNonNullElse(request, EMPTY));
    }

    @PUT
    @Path("/{number}/refusal")
    @RequiresPermission(Permission.PLAN_APPROVE)
    @Operation(summary = "Decline an amendment, so that the run keeps its plan and inventory entry")
    public AmendmentBody declineAmendment(
            @PathParam("id") String id, @PathParam("number") String number, @Nullable ApprovalRequest request) {
        return amendments.decline(amendments.requireRun(id), number, Objects.requireNonNullElse(request, EMPTY));
    }
}
