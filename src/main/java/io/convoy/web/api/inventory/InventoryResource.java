package io.convoy.web.api.inventory;

import io.convoy.common.base.Texts;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.InventoryDownload;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Serves a stored fleet as an inventory file. */
@Path("/api/v1/inventory")
@Tag(name = "Inventory")
class InventoryResource {

    private final InventoryDownload download;

    InventoryResource(InventoryDownload download) {
        this.download = download;
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(
            summary = "A fleet as an inventory file, in JSON or with `Accept: application/yaml` in YAML",
            description =
                    "`fleet` is required if there are several. `resolved=true` includes the values that come from rules.")
    @APIResponse(
            responseCode = "200",
            description = "An inventory file",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.OBJECT)),
                @Content(mediaType = "application/yaml", schema = @Schema(implementation = String.class))
            })
    public String getInventory(
            @QueryParam("fleet") @Nullable String fleet, @QueryParam("resolved") @Nullable String resolved) {
        return InventoryExport.toJson(loadFleet(fleet, resolved));
    }

    @GET
    @Produces("application/yaml;qs=0.5")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public String getInventoryAsYaml(
            @QueryParam("fleet") @Nullable String fleet, @QueryParam("resolved") @Nullable String resolved) {
        return InventoryExport.toYaml(loadFleet(fleet, resolved));
    }

    private Fleet loadFleet(@Nullable String fleet, @Nullable String resolved) {
        return download.loadFleet(Texts.findNonBlank(fleet), BooleanQueryParameter.parse("resolved", resolved));
    }
}
