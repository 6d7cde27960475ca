package io.convoy.ui.program;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.RequiresPermission;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.form.ProgramProblemLocator;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.model.Program;
import io.convoy.simulation.forecast.LimitCost;
import io.convoy.ui.page.PageSupport;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Section;
import io.convoy.wave.service.ProgramChange;
import io.convoy.wave.service.ProgramService;
import io.convoy.wave.service.ProgramVersions;
import io.convoy.wave.timeline.Trial;
import io.convoy.wave.timeline.WhatIfService;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Serves the editor for the program (the schedule of the fleet's migration), which previews the effect of a change
 * before it is saved.
 *
 * <p>A trial is that preview: a simulation of how the draft would shift the forecast end times.
 */
@Path("/ui/program/change")
@Blocking
@Produces(MediaType.TEXT_HTML)
class ProgramEditorResource {

    private static final int MAX_VERSIONS_SHOWN = 10;

    private final PageSupport pages;
    private final ProgramService programs;
    private final ProgramVersions versions;
    private final WhatIfService whatIfService;
    private final CallerIdentity caller;

    ProgramEditorResource(
            PageSupport pages,
            ProgramService programs,
            ProgramVersions versions,
            WhatIfService whatIfService,
            CallerIdentity caller) {
        this.pages = pages;
        this.programs = programs;
        this.versions = versions;
        this.whatIfService = whatIfService;
        this.caller = caller;
    }

    /**
     * The unsaved content of the editor: the whole migration schedule as YAML, the stored version on which it is based,
     * and the author's comment.
     */
    record Draft(String document, long version, String comment) {}

    /**
     * The template of the editor.
     *
     * @param trial the draft's effect; null if no preview was requested or the draft was rejected
     * @param refused why the draft was rejected; empty if it was not
     * @param problems the draft's problems, each with its line
     */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ChangePage(
            PageView page,
            Draft draft,
            @Nullable TrialView trial,
            String refused,
            List<Problem> problems,
            List<ProgramField> fields,
            List<ProgramVersions.Version> versions)
            implements TemplateInstance {}

    /**
     * Shows the stored schedule in the editor. If {@code change} holds assignments such as {@code limits.clusters=12},
     * separated by semicolons or line breaks, they are applied to the draft and previewed, but not saved.
     */
    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response showEditor(@QueryParam("change") @Nullable String change) {
        ProgramService.VersionedProgram current = programs.readProgram();
        Draft storedDraft = new Draft(ProgramSerializer.toYaml(current.program()), current.version(), "");
        if (change == null || change.isBlank()) {
            return renderPreview(storedDraft, () -> null);
        }
        List<String> changes = Arrays.stream(change.split("[\\n;]"))
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        try {
            Program changedProgram = WhatIfService.applyChanges(current.program(), changes);
            return renderPreview(
                    new Draft(ProgramSerializer.toYaml(changedProgram), current.version(), String.join(", ", changes)),
                    () -> whatIfService.evaluate(changedProgram, List.of()));
        } catch (Refusal refusal) {
            return renderRejection(storedDraft, refusal);
        }
    }

    @POST
    @Path("/fields")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response previewFieldChanges(@Nullable MultivaluedMap<String, String> formValues) {
        return showEditor(ProgramField.listEditable(programs.readProgram().program()).stream()
                .flatMap(
                        field -> field.toChange(formValues == null ? null : formValues.getFirst(field.path())).stream())
                .collect(Collectors.joining(";")));
    }

    /**
     * The template that shows how much earlier the fleet's migration would end without each of its limits and other
     * scheduling rules.
     */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record CostsPage(PageView page, List<LimitCost> costs) implements TemplateInstance {}

    @GET
    @Path("/costs")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance showCosts() {
        return new CostsPage(
                pages.createView(Section.PROGRAM, "What each limit costs").withoutLiveUpdates(),
                whatIfService.estimateRuleCosts());
    }

    @POST
    @Path("/trial")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response previewDocument(
            @FormParam("document") @Nullable String document,
            @FormParam("version") long version,
            @FormParam("comment") @Nullable String comment) {
        Draft draft = createDraft(document, version, comment);
        return renderPreview(draft, () -> whatIfService.evaluate(ProgramSerializer.parse(draft.document()), List.of()));
    }

    @POST
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(hidden = true)
    public Response saveProgram(
            @FormParam("document") @Nullable String document,
            @FormParam("version") long version,
            @FormParam("comment") @Nullable String comment) {
        Draft draft = createDraft(document, version, comment);
        try {
            ProgramService.VersionedProgram saved = ProgramProblemLocator.withProblemLocations(
                    draft.document(),
                    () -> programs.replaceProgram(
                            new ProgramChange(
                                    ProgramSerializer.parse(draft.document()),
                                    Optional.of(version),
                                    false,
                                    draft.comment()),
                            caller.actor()));
            return pages.redirectWithMessage(
                    "/ui/program", "The program was changed: this is version " + saved.version());
        } catch (Refusal refusal) {
            return renderRejection(draft, refusal);
        }
    }

    /** Creates a draft from the form, normalising the CRLF line endings that browsers send. */
    private static Draft createDraft(@Nullable String document, long version, @Nullable String comment) {
        return new Draft(
                document == null ? "" : document.replace("\r\n", "\n"), version, comment == null ? "" : comment);
    }

    private Response renderPreview(Draft draft, Supplier<@Nullable Trial> trialSupplier) {
        try {
            Trial trial = ProgramProblemLocator.withProblemLocations(draft.document(), trialSupplier);
            return Response.ok(createPage(draft, trial, "", List.of())).build();
        } catch (Refusal refusal) {
            return renderRejection(draft, refusal);
        }
    }

    /**
     * Shows the draft again with the reason for its rejection. The status is 412 if the stored schedule was changed
     * concurrently, and otherwise 422.
     */
    private Response renderRejection(Draft draft, Refusal refusal) {
        return Response.status(refusal.kind() == Refusal.Kind.CHANGED ? 412 : 422)
                .entity(createPage(draft, null, refusal.detail(), refusal.problems()))
                .build();
    }

    private ChangePage createPage(Draft draft, @Nullable Trial trial, String refused, List<Problem> problems) {
        PageView page = pages.createView(Section.PROGRAM, "Change the program").withoutLiveUpdates();
        return new ChangePage(
                page,
                draft,
                trial == null ? null : new TrialView(trial),
                refused,
                problems,
                ProgramField.listEditable(programs.readProgram().program()),
                versions.listVersions().stream().limit(MAX_VERSIONS_SHOWN).toList());
    }
}
