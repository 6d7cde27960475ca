package io.convoy.ui.proof;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.Needs;
import io.convoy.base.ClusterName;
import io.convoy.evidence.EvidenceDocument;
import io.convoy.evidence.EvidencePage;
import io.convoy.evidence.EvidenceReports;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.RawString;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Serves a cluster's evidence report, as a page and as a download. */
@Path("/ui/clusters/{name}/evidence")
@Blocking
@Produces(MediaType.TEXT_HTML)
class EvidenceResource {

    private final Pages pages;
    private final EvidenceReports reports;
    private final CallerIdentity caller;

    EvidenceResource(Pages pages, EvidenceReports reports, CallerIdentity caller) {
        this.pages = pages;
        this.reports = reports;
        this.caller = caller;
    }

    /** The template of a cluster's evidence page. */
    @CheckedTemplate(basePath = "proof", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record EvidencePageOf(PageView page, String cluster, RawString report) implements TemplateInstance {}

    @GET
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance page(@PathParam("name") ClusterName name) {
        PageView page = pages.of(Section.EVIDENCE, "Evidence of " + name);
        return new EvidencePageOf(page, name.value(), new RawString(EvidencePage.renderBody(document(name))));
    }

    @GET
    @Path("/report.{form: html|json}")
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response report(@PathParam("name") ClusterName name, @PathParam("form") String form) {
        EvidenceDocument document = document(name);
        boolean page = form.equals("html");
        return Response.ok(page ? EvidencePage.renderPage(document) : document.json())
                .type(page ? MediaType.TEXT_HTML : MediaType.APPLICATION_JSON)
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"evidence-" + name + "." + form + "\"")
                .build();
    }

    private EvidenceDocument document(ClusterName name) {
        return reports.createReport(name, caller.actor());
    }
}
