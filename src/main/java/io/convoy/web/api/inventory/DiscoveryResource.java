package io.convoy.web.api.inventory;

import io.convoy.identity.roles.Permission;
import io.convoy.inventory.discovery.DiscoveryService;
import io.convoy.inventory.document.AnnotatedInventory;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.model.Fleet;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Reads running clusters and returns them as inventory files. */
@Path("/api/v1/inventory/discoveries")
@Tag(name = "Inventory")
class DiscoveryResource {

    private final DiscoveryService discoveryService;

    DiscoveryResource(DiscoveryService discoveryService) {
        this.discoveryService = discoveryService;
    }

    @POST
    @RequiresPermission(Permission.INVENTORY_DISCOVER)
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces("application/yaml;qs=0.9")
    @Operation(
            summary = "Read a running cluster and return it as an inventory file. Nothing is stored",
            description = "Convoy cannot read the provider, region or migration target from a cluster. Add them to the"
                    + " file, then import it.")
    @APIResponse(
            responseCode = "200",
            description = "An inventory file of one cluster, as application/yaml or JSON",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.OBJECT)),
                @Content(mediaType = "application/yaml", schema = @Schema(implementation = String.class))
            })
    @APIResponse(responseCode = "422", description = "Nothing answers at the address, or the login is refused")
    public String discoverAsYaml(@Nullable DiscoveryRequest request) {
        Fleet fleet = discoverFleet(request);
        List<String> warnings =
                discoveryService.findWarnings(request == null ? "" : request.requireAddress(), fleet).stream()
                        .map(warning -> "Warning: " + warning)
                        .toList();
        return new AnnotatedInventory(warnings, InventoryExport.toYaml(fleet)).toYaml();
    }

    @POST
    @RequiresPermission(Permission.INVENTORY_DISCOVER)
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    public String discoverAsJson(@Nullable DiscoveryRequest request) {
        return InventoryExport.toJson(discoverFleet(request));
    }

    private Fleet discoverFleet(@Nullable DiscoveryRequest request) {
        DiscoveryRequest requestOrEmpty = request == null ? new DiscoveryRequest(null, null, null) : request;
        return discoveryService.discoverFleet(requestOrEmpty.requireAddress(), requestOrEmpty.accessSettings());
    }
}
