package io.convoy.web.api.applications;

import io.convoy.common.base.Json;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.applications.ApplicationList;
import io.convoy.inventory.applications.ApplicationService;
import io.convoy.inventory.applications.ApplicationsWriter;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Preconditions;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.inventory.ClusterLookup;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves, proposes and replaces the list of applications. */
@Path("/api/v1/applications")
@Tag(name = "Applications")
class ApplicationsResource {

    private final CallerApplications applications;
    private final ApplicationService service;
    private final ClusterLookup clusters;
    private final CallerIdentity caller;

    ApplicationsResource(
            CallerApplications applications,
            ApplicationService service,
            ClusterLookup clusters,
            CallerIdentity caller) {
        this.applications = applications;
        this.service = service;
        this.clusters = clusters;
        this.caller = caller;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @RequiresPermission(value = Permission.APPLICATION_READ, anywhere = true)
    @Operation(
            summary = "The applications that the caller may see",
            description = "`Accept: application/yaml` returns them as they were written. The `ETag` is their version.")
    @APIResponse(
            responseCode = "200",
            description = "An applications file",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.OBJECT)),
                @Content(mediaType = "application/yaml", schema = @Schema(implementation = String.class))
            })
    public Response getApplications() {
        return respond(list -> Json.write(ApplicationsWriter.toDocument(list.applications())));
    }

    @GET
    @Produces("application/yaml;qs=0.5")
    @RequiresPermission(value = Permission.APPLICATION_READ, anywhere = true)
    @Operation(hidden = true)
    public Response getApplicationsAsYaml() {
        return respond(ApplicationList::text);
    }

    private Response respond(Function<ApplicationList, String> format) {
        ApplicationList list = applications.loadVisible();
        return Response.ok(format.apply(list).getBytes(StandardCharsets.UTF_8))
                .tag(list.version() == 0 ? null : Preconditions.toEtag(list.version()))
                .build();
    }

    @PUT
    @Consumes(MediaType.WILDCARD)
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Operation(
            summary = "Replace the applications with the YAML or JSON in the body",
            description = "With `dryRun=true`, nothing is stored. `If-Match` is optional.")
    public ApplicationService.ApplicationChanges replaceApplications(
            @QueryParam("dryRun") @Nullable String dryRun,
            @BeanParam Preconditions preconditions,
            byte @Nullable [] file) {
        return service.replace(
                file == null ? new byte[0] : file,
                preconditions.resolveExpectedVersion(applications.loadVisible().version(), false),
                BooleanQueryParameter.parse("dryRun", dryRun),
                caller.actor());
    }

    @GET
    @Path("/proposal")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(
            summary = "The applications, with proposals for the unclaimed clients of each `cluster`. Nothing is stored")
    public Map<String, Object> proposeApplications(@QueryParam("cluster") List<String> names) {
        return ApplicationsWriter.toDocument(service.propose(names.stream()
                .distinct()
                .map(name -> clusters.requireCluster(name).cluster())
                .toList()));
    }

    @GET
    @Path("/cutovers")
    @RequiresPermission(value = Permission.APPLICATION_READ, anywhere = true)
    @Operation(summary = "The caller's applications in all active runs, with their questions")
    public Page<ApplicationRow> listApplicationCutovers() {
        return new Page<>(applications.listActiveRows(), null);
    }
}
