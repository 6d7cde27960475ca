package io.convoy.ui.settings;

import io.convoy.api.http.RequiresPermission;
import io.convoy.api.inventory.CallerImports;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.binding.ImportSources;
import io.convoy.inventory.binding.SourceFile;
import io.convoy.inventory.store.ImportResult;
import io.convoy.inventory.store.RemovalPolicy;
import io.convoy.ui.page.PageSupport;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.multipart.FileUpload;
import org.jspecify.annotations.Nullable;

/** Imports an inventory in two steps: a preview of the changes, and then the import itself. */
@Path("/ui/settings/import")
@Blocking
@Produces(MediaType.TEXT_HTML)
class ImportResource {

    private final PageSupport pages;
    private final CallerImports imports;

    ImportResource(PageSupport pages, CallerImports imports) {
        this.pages = pages;
        this.imports = imports;
    }

    /**
     * The template of the import preview.
     *
     * @param content the file in Base64, which the confirmation form sends again
     */
    @CheckedTemplate(basePath = "settings", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ImportPage(PageView page, String name, String content, String fleet, ImportResult result)
            implements TemplateInstance {}

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Operation(hidden = true)
    public TemplateInstance previewImport(
            @RestForm("file") @Nullable FileUpload file, @RestForm("fleet") @Nullable String fleet) {
        if (file == null || file.size() == 0) {
            throw Refusal.invalidAt("/file", "Choose a file first");
        }
        String name = Optional.ofNullable(file.fileName()).orElse("");
        SourceFile source = new SourceFile(name, readUpload(file));
        String fleetName = fleet == null ? "" : fleet.strip();
        return new ImportPage(
                pages.createView(Section.SETTINGS, "Import " + name).withoutLiveUpdates(),
                name,
                Base64.getEncoder().encodeToString(source.content()),
                fleetName,
                imports.previewImport(toSources(source), optionalFleetName(fleetName), RemovalPolicy.NONE));
    }

    @POST
    @Path("/agreed")
    @RequiresPermission(Permission.INVENTORY_IMPORT)
    @Operation(hidden = true)
    public Response runImport(
            @FormParam("name") @Nullable String name,
            @FormParam("content") @Nullable String content,
            @FormParam("fleet") @Nullable String fleet) {
        String fileName = name == null ? "" : name;
        ImportResult result = imports.runImport(
                toSources(new SourceFile(fileName, decodeContent(content))),
                optionalFleetName(fleet == null ? "" : fleet),
                RemovalPolicy.NONE);
        return pages.redirectWithMessage(
                "/ui/settings#import",
                "Imported " + fileName + ": " + result.added().size() + " clusters are new, "
                        + result.changed().size() + " have changed");
    }

    private static byte[] decodeContent(@Nullable String content) {
        try {
            return Base64.getDecoder().decode(content == null ? "" : content);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/content", "The file has not arrived in full: choose it again");
        }
    }

    private static ImportSources toSources(SourceFile file) {
        return new ImportSources(List.of(file), Optional.empty(), Optional.empty());
    }

    private static Optional<String> optionalFleetName(String fleet) {
        return Optional.of(fleet).filter(name -> !name.isEmpty());
    }

    private static byte[] readUpload(FileUpload file) {
        try {
            return Files.readAllBytes(file.uploadedFile());
        } catch (IOException e) {
            throw new UncheckedIOException("A file that has just been received cannot be read", e);
        }
    }
}
