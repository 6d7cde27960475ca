package io.convoy.web.api.inventory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.convoy.identity.roles.Permission;
import io.convoy.inventory.store.WriteRequest;
import io.convoy.program.targeting.RuleDocument;
import io.convoy.program.targeting.RuleService;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.Preconditions;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves and replaces the rules that give clusters their access and targets. */
@Path("/api/v1/inventory/rules")
@Tag(name = "Inventory")
class RulesResource {

    private final RuleService rules;
    private final CallerImports imports;

    RulesResource(RuleService rules, CallerImports imports) {
        this.rules = rules;
        this.imports = imports;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(
            summary = "The rules that give clusters their access and targets",
            description = "`Accept: application/yaml` returns them as they were written. The `ETag` is their version.")
    @APIResponse(
            responseCode = "200",
            description = "A rules file",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.OBJECT)),
                @Content(mediaType = "application/yaml", schema = @Schema(implementation = String.class))
            })
    public Response getRules() {
        return respond(document -> document.toTree().toString());
    }

    @GET
    @Produces("application/yaml;qs=0.5")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response getRulesAsYaml() {
        return respond(RuleDocument::text);
    }

    private Response respond(Function<RuleDocument, String> format) {
        RuleDocument document = rules.load();
        return Response.ok(format.apply(document).getBytes(UTF_8))
                .tag(document.version() == 0 ? null : Preconditions.toEtag(document.version()))
                .build();
    }

    @PUT
    @Consumes(MediaType.WILDCARD)
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Operation(
            summary = "Replace the rules with the YAML or JSON in the body, and apply them to all clusters",
            description =
                    "With `dryRun=true`, nothing is stored. `If-Match` is optional. A moving cluster is left as it is, and named in `notes`.")
    public RulesBody replaceRules(
            @QueryParam("dryRun") @Nullable String dryRun,
            @BeanParam Preconditions preconditions,
            byte @Nullable [] file) {
        WriteRequest request = imports.createRequest(BooleanQueryParameter.parse("dryRun", dryRun));
        return RulesBody.of(
                rules.replace(
                        file == null ? new byte[0] : file,
                        preconditions.resolveExpectedVersion(rules.load().version(), false),
                        request),
                request.dryRun());
    }
}
