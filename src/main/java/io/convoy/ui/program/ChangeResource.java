package io.convoy.ui.program;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.Needs;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.form.ProgramProblemLocator;
import io.convoy.program.model.Program;
import io.convoy.simulation.forecast.LimitCost;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.convoy.wave.people.ProgramChange;
import io.convoy.wave.people.ProgramVersions;
import io.convoy.wave.people.ProgramService;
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

/** Serves the program editor, which previews the effect of a change before it is saved. */
@Path("/ui/program/change")
@Blocking
@Produces(MediaType.TEXT_HTML)
class ChangeResource {

    private static final int VERSIONS = 10;

    private final Pages pages;
    private final ProgramService programs;
    private final ProgramVersions versions;
    private final WhatIfService trials;
    private final CallerIdentity caller;

    ChangeResource(Pages pages, ProgramService programs, ProgramVersions versions, WhatIfService trials, CallerIdentity caller) {
        this.pages = pages;
        this.programs = programs;
        this.versions = versions;
        this.trials = trials;
        this.caller = caller;
    }

    /** The content of the editor: the whole program, the version on which it is based, and a comment. */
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

    @GET
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response page(@QueryParam("change") @Nullable String change) {
        ProgramService.VersionedProgram present = programs.readProgram();
        Draft stored = new Draft(ProgramSerializer.toYaml(present.program()), present.version(), "");
        if (change == null || change.isBlank()) {
            return answer(stored, () -> null);
        }
        List<String> changes = Arrays.stream(change.split("[\\n;]"))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
        try {
            Program changed = WhatIfService.applyChanges(present.program(), changes);
            return answer(
                    new Draft(ProgramSerializer.toYaml(changed), present.version(), String.join(", ", changes)),
                    () -> trials.evaluate(changed, List.of()));
        } catch (Refusal refusal) {
            return refused(stored, refusal);
        }
    }

    @POST
    @Path("/fields")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response fields(@Nullable MultivaluedMap<String, String> sent) {
        return page(ProgramField.of(programs.readProgram().program()).stream()
                .flatMap(field -> field.change(sent == null ? null : sent.getFirst(field.path())).stream())
                .collect(Collectors.joining(";")));
    }

    /** The template that shows how much earlier the program would end without each of its limits and rules. */
    @CheckedTemplate(basePath = "program", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record CostsPage(PageView page, List<LimitCost> costs) implements TemplateInstance {}

    @GET
    @Path("/costs")
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance costs() {
        return new CostsPage(pages.of(Section.PROGRAM, "What each limit costs").still(), trials.estimateRuleCosts());
    }

    @POST
    @Path("/trial")
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public Response attempt(
            @FormParam("document") @Nullable String document,
            @FormParam("version") long version,
            @FormParam("comment") @Nullable String comment) {
        Draft draft = draft(document, version, comment);
        return answer(draft, () -> trials.evaluate(ProgramSerializer.parse(draft.document()), List.of()));
    }

    @POST
    @Needs(Permission.PROGRAM_WRITE)
    @Operation(hidden = true)
    public Response save(
            @FormParam("document") @Nullable String document,
            @FormParam("version") long version,
            @FormParam("comment") @Nullable String comment) {
        Draft draft = draft(document, version, comment);
        try {
            ProgramService.VersionedProgram saved = ProgramProblemLocator.withProblemLocations(
                    draft.document(),
                    () -> programs.replaceProgram(
                            new ProgramChange(
                                    ProgramSerializer.parse(draft.document()), Optional.of(version), false, draft.comment()),
                            caller.actor()));
            return pages.next("/ui/program", "The program was changed: this is version " + saved.version());
        } catch (Refusal refusal) {
            return refused(draft, refusal);
        }
    }

    /** Creates a draft from the form, normalising the CRLF line endings that browsers send. */
    private static Draft draft(@Nullable String document, long version, @Nullable String comment) {
        return new Draft(
                document == null ? "" : document.replace("\r\n", "\n"), version, comment == null ? "" : comment);
    }

    private Response answer(Draft draft, Supplier<@Nullable Trial> asked) {
        try {
            Trial trial = ProgramProblemLocator.withProblemLocations(draft.document(), asked);
            return Response.ok(view(draft, trial, "", List.of())).build();
        } catch (Refusal refusal) {
            return refused(draft, refusal);
        }
    }

    private Response refused(Draft draft, Refusal refusal) {
        return Response.status(refusal.kind() == Refusal.Kind.CHANGED ? 412 : 422)
                .entity(view(draft, null, refusal.detail(), refusal.problems()))
                .build();
    }

    private ChangePage view(Draft draft, @Nullable Trial trial, String refused, List<Problem> problems) {
        PageView page = pages.of(Section.PROGRAM, "Change the program").still();
        return new ChangePage(
                page,
                draft,
                trial == null ? null : new TrialView(trial),
                refused,
                problems,
                ProgramField.of(programs.readProgram().program()),
                versions.listVersions().stream().limit(VERSIONS).toList());
    }
}
