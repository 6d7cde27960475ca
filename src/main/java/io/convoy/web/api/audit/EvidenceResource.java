package io.convoy.web.api.audit;

import io.convoy.common.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.evidence.Evidence;
import io.convoy.migration.evidence.EvidenceDocument;
import io.convoy.migration.evidence.EvidencePage;
import io.convoy.migration.evidence.EvidenceReports;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * Serves the evidence report of a cluster's latest run, as JSON or HTML. The report lists what the run verified, in
 * which step and when.
 */
@Path("/api/v1/clusters/{name}/evidence")
@Tag(name = "Audit")
@Blocking
class EvidenceResource {

    private final EvidenceReports reports;
    private final CallerIdentity caller;

    EvidenceResource(EvidenceReports reports, CallerIdentity caller) {
        this.reports = reports;
        this.caller = caller;
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Get the evidence report of the cluster's latest run: what was verified, by which step and"
                    + " when. The report is JSON, or `text/html` for printing",
            description = "The ETag is the SHA-256 digest of the JSON report. After the run has ended, the report no"
                    + " longer changes, and the audit log records its digest in an `evidence.recorded` entry.")
    @APIResponse(
            responseCode = "200",
            description = "The report",
            content =
                    @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = Evidence.class)))
    public Response getJson(@PathParam("name") ClusterName name) {
        EvidenceDocument document = reports.createReport(name, caller.actor());
        return Response.ok(document.json())
                .tag(new EntityTag(document.digest().value()))
                .build();
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Produces("text/html;qs=0.9")
    public Response getHtml(@PathParam("name") ClusterName name) {
        // The report is sent as a download because it has inline styles, which are not allowed on pages that Convoy
        // serves.
        return Response.ok(EvidencePage.renderPage(reports.createReport(name, caller.actor())))
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"evidence-" + name + ".html\"")
                .build();
    }
}
