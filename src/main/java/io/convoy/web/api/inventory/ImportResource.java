package io.convoy.web.api.inventory;

import io.convoy.identity.roles.Permission;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.importer.binding.SourceFile;
import io.convoy.inventory.store.InventoryImporter;
import io.convoy.web.api.http.RequiresPermission;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.Nullable;

/** Imports inventory files, or converts them to Convoy's inventory format. */
@Path("/api/v1/inventory/imports")
@Tag(name = "Inventory")
class ImportResource {

    private static final String YAML = "application/yaml;qs=0.5";

    private final InventoryImporter importer;
    private final CallerImports callerImports;

    ImportResource(InventoryImporter importer, CallerImports callerImports) {
        this.importer = importer;
        this.callerImports = callerImports;
    }

    @POST
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Consumes(MediaType.WILDCARD)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Import the file in the request body into the inventory. If any part is invalid, nothing is"
                    + " imported",
            description = "The file can be an inventory, a table, or another tool's file or output. Convoy detects the"
                    + " format unless you set `format`. With `multipart/form-data`, you can send several parts named"
                    + " `file`, which are merged, and one part named `mapping`. With `dryRun=true`, nothing is"
                    + " stored, and `Accept: application/yaml` returns the inventory as Convoy parsed it. `fleet`"
                    + " sets the fleet's name if the file cannot specify one. Stored clusters that are not in the"
                    + " file are kept and listed in `missing`. `prune=true` removes them; if they are more than a"
                    + " tenth of the fleet, `confirm` must be set to the number of clusters to remove.")
    @APIResponse(
            responseCode = "200",
            description = "An ImportBody",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = ImportBody.class)),
                @Content(mediaType = "application/yaml", schema = @Schema(implementation = String.class))
            })
    @APIResponse(
            responseCode = "409",
            description = "The import would remove many clusters, or change a cluster that is being migrated.")
    @APIResponse(responseCode = "413", description = "The file is too large")
    @APIResponse(
            responseCode = "422",
            description = "Nothing was stored. `problems` lists each error with its `line`, `column`, `pointer` and"
                    + " `message`.")
    public ImportBody importFile(@BeanParam ImportOptions options, byte @Nullable [] file) {
        return importSources(toSources(options, file), options);
    }

    @POST
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    public ImportBody importForm(
            @BeanParam ImportOptions options,
            @RestForm("file") List<FileUpload> files,
            @RestForm("mapping") @Nullable FileUpload mapping) {
        return importSources(UploadedFiles.toSources(options, files, mapping), options);
    }

    @POST
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Consumes(MediaType.WILDCARD)
    @Produces(YAML)
    @Operation(hidden = true)
    public String convertFile(@BeanParam ImportOptions options, byte @Nullable [] file) {
        return convertToYaml(toSources(options, file), options);
    }

    @POST
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(YAML)
    @Operation(hidden = true)
    public String convertForm(
            @BeanParam ImportOptions options,
            @RestForm("file") List<FileUpload> files,
            @RestForm("mapping") @Nullable FileUpload mapping) {
        return convertToYaml(UploadedFiles.toSources(options, files, mapping), options);
    }

    private static ImportSources toSources(ImportOptions options, byte @Nullable [] file) {
        SourceFile body = new SourceFile("", file == null ? new byte[0] : file);
        return new ImportSources(List.of(body), options.requestedFormat(), Optional.empty());
    }

    private ImportBody importSources(ImportSources sources, ImportOptions options) {
        return ImportBody.of(
                options.isDryRun()
                        ? callerImports.previewImport(sources, options.fleetName(), options.removal())
                        : callerImports.runImport(sources, options.fleetName(), options.removal()));
    }

    private String convertToYaml(ImportSources sources, ImportOptions options) {
        return importer.convert(sources, options.fleetNameForDryRun()).toYaml();
    }
}
