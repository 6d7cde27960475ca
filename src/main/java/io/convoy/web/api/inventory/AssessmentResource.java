package io.convoy.web.api.inventory;

import io.convoy.common.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.program.assessment.Assessment;
import io.convoy.program.assessment.AssessmentService;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.ResponseStatus;
import org.jspecify.annotations.Nullable;

/** Starts assessments of many clusters, and serves the latest. */
@Path("/api/v1/assessments")
@Tag(name = "Inventory")
class AssessmentResource {

    private final AssessmentService assessments;
    private final VisibleClusters clusters;
    private final CallerImports imports;
    private final CallerIdentity caller;

    AssessmentResource(
            AssessmentService assessments, VisibleClusters clusters, CallerImports imports, CallerIdentity caller) {
        this.assessments = assessments;
        this.clusters = clusters;
        this.imports = imports;
        this.caller = caller;
    }

    /** The clusters to assess; all if {@code select} is absent. */
    record AssessmentRequest(@Nullable String select) {}

    /** The clusters to adopt, and optionally the id of the assessment that the caller has read. */
    record AdoptionRequest(
            @Nullable String select, @Nullable String id) {}

    @POST
    @ResponseStatus(202)
    @RequiresPermission(Permission.PLAN_MAKE)
    @Operation(
            summary = "Start to read the selected clusters and to run their planners, without changing anything",
            description = "It replaces the previous assessment. Poll `/assessments/latest` until `finished` is true.")
    @APIResponse(
            responseCode = "202",
            description = "The new `Assessment`",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = Assessment.class)))
    public Assessment startAssessment(@Nullable AssessmentRequest request) {
        String select =
                Optional.ofNullable(request).map(AssessmentRequest::select).orElse("");
        return assessments.start(clusters.selectClusters(select, Permission.PLAN_MAKE), select, caller.actor());
    }

    @GET
    @Path("/latest")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(summary = "The progress of the latest assessment, and its findings by remedy and by cluster")
    @APIResponse(responseCode = "404", description = "There is no assessment yet")
    @APIResponse(
            responseCode = "200",
            description = "The assessment",
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = Assessment.class)))
    public Assessment getLatestAssessment() {
        return assessments.requireLatest();
    }

    @POST
    @Path("/latest/adoption")
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Operation(
            summary = "Write the discovered nodes, versions and sizes to the inventory, and list the changes",
            description = "With `dryRun=true`, nothing is stored.")
    public Page<ImportBody.Changed> adoptDiscoveries(
            @QueryParam("dryRun") @Nullable String dryRun, @Nullable AdoptionRequest request) {
        Set<ClusterName> selected =
                clusters.selectClusters(request == null ? null : request.select(), Permission.INVENTORY_IMPORT).stream()
                        .map(Cluster::name)
                        .collect(Collectors.toSet());
        return new Page<>(
                assessments
                        .adopt(
                                selected::contains,
                                Optional.ofNullable(request).map(AdoptionRequest::id),
                                imports.createRequest(BooleanQueryParameter.parse("dryRun", dryRun)))
                        .stream()
                        .map(ImportBody.Changed::of)
                        .toList(),
                null);
    }
}
