package io.convoy.ui.settings;

import io.convoy.api.http.Needs;
import io.convoy.api.inventory.ImportOrders;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.binding.SourceFile;
import io.convoy.inventory.binding.ImportSources;
import io.convoy.inventory.store.ImportResult;
import io.convoy.inventory.store.RemovalPolicy;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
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

    private final Pages pages;
    private final ImportOrders imports;

    ImportResource(Pages pages, ImportOrders imports) {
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
    @Needs(Permission.INVENTORY_IMPORT)
    @Operation(hidden = true)
    public TemplateInstance preview(
            @RestForm("file") @Nullable FileUpload file, @RestForm("fleet") @Nullable String fleet) {
        if (file == null || file.size() == 0) {
            throw Refusal.invalidAt("/file", "Choose a file first");
        }
        String name = Optional.ofNullable(file.fileName()).orElse("");
        SourceFile source = new SourceFile(name, content(file));
        String owner = fleet == null ? "" : fleet.strip();
        return new ImportPage(
                pages.of(Section.SETTINGS, "Import " + name).still(),
                name,
                Base64.getEncoder().encodeToString(source.content()),
                owner,
                imports.preview(sources(source), named(owner), RemovalPolicy.NONE));
    }

    @POST
    @Path("/agreed")
    @Needs(Permission.INVENTORY_IMPORT)
    @Operation(hidden = true)
    public Response run(
            @FormParam("name") @Nullable String name,
            @FormParam("content") @Nullable String content,
            @FormParam("fleet") @Nullable String fleet) {
        String file = name == null ? "" : name;
        ImportResult result = imports.run(
                sources(new SourceFile(file, decoded(content))), named(fleet == null ? "" : fleet), RemovalPolicy.NONE);
        return pages.next(
                "/ui/settings#import",
                "Imported " + file + ": " + result.added().size() + " clusters are new, "
                        + result.changed().size() + " have changed");
    }

    private static byte[] decoded(@Nullable String content) {
        try {
            return Base64.getDecoder().decode(content == null ? "" : content);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/content", "The file has not arrived in full: choose it again");
        }
    }

    private static ImportSources sources(SourceFile file) {
        return new ImportSources(List.of(file), Optional.empty(), Optional.empty());
    }

    private static Optional<String> named(String fleet) {
        return Optional.of(fleet).filter(name -> !name.isEmpty());
    }

    private static byte[] content(FileUpload file) {
        try {
            return Files.readAllBytes(file.uploadedFile());
        } catch (IOException e) {
            throw new UncheckedIOException("A file that has just been received cannot be read", e);
        }
    }
}
