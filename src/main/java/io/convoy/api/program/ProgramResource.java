package io.convoy.api.program;

import io.convoy.api.http.BooleanQueryParameter;
import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.Page;
import io.convoy.api.http.Preconditions;
import io.convoy.api.http.RequiresPermission;
import io.convoy.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.form.CalendarDefaultZone;
import io.convoy.program.form.ProgramProblemLocator;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.form.Selection;
import io.convoy.program.model.ImportedCalendar;
import io.convoy.program.model.Program;
import io.convoy.program.selection.Selector;
import io.convoy.wave.service.ProgramChange;
import io.convoy.wave.service.ProgramService;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Serves and replaces the program, the document that schedules the migration of the whole fleet. It defines concurrency
 * limits, maintenance windows, change freezes, waves, dependencies and failure thresholds. See {@code docs/program.md}.
 *
 * <p>A wave is a group of clusters that migrate together. A selector, such as {@code tier=gold}, chooses the clusters
 * to which a wave or rule applies. Calendars are imported iCalendar files whose events become maintenance windows or
 * change freezes. Version 0 means that no program has been stored yet.
 */
@Path("/api/v1/program")
@Blocking
class ProgramResource {

    private static final String YAML = "application/yaml";

    private final ProgramService programs;
    private final CallerIdentity caller;
    private final Supplier<Boolean> requiresIfMatch;

    ProgramResource(
            ProgramService programs,
            CallerIdentity caller,
            @ConfigProperty(name = "convoy.api.require-if-match", defaultValue = "false")
                    Supplier<Boolean> requiresIfMatch) {
        this.requiresIfMatch = requiresIfMatch;
        this.programs = programs;
        this.caller = caller;
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(summary = "The program. The ETag is its version; there is none before the first one")
    public Response getJson() {
        return toJsonResponse(programs.readProgram());
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Produces(YAML)
    public Response getYaml() {
        ProgramService.VersionedProgram program = programs.readProgram();
        return toTaggedResponse(program, ProgramSerializer.toYaml(program.program()));
    }

    private static Response toJsonResponse(ProgramService.VersionedProgram program) {
        return toTaggedResponse(program, ProgramSerializer.toJson(program.program()));
    }

    private static Response toTaggedResponse(ProgramService.VersionedProgram program, String text) {
        Response.ResponseBuilder response = Response.ok(text);
        return program.version() == 0
                ? response.build()
                : response.tag(Preconditions.toEtag(program.version())).build();
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/selections")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(summary = "How many clusters each selector of the program matches now")
    public Page<Selection> listSelections() {
        return new Page<>(programs.listSelections(), null);
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/calendars")
    @Produces(MediaType.APPLICATION_JSON)
    public Page<ImportedCalendar> listCalendars() {
        return new Page<>(programs.listCalendars(), null);
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/calendars/{name}")
    @Produces(MediaType.APPLICATION_JSON)
    public ImportedCalendar getCalendar(@PathParam("name") String name) {
        return programs.listCalendars().stream()
                .filter(calendar -> calendar.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("There is no calendar '" + name + "'"));
    }

    @DELETE
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Path("/calendars/{name}")
    @Operation(summary = "Remove a calendar and its events from the program")
    public void removeCalendar(@PathParam("name") String name) {
        programs.removeCalendar(name, caller.actor());
    }

    @POST
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Path("/calendars/{name}")
    @Consumes("text/calendar")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Import the events of an iCalendar file for the next two years",
            description =
                    "as=freeze (the default) means that nothing moves during the events, as=window that clusters move"
                            + " only then. timeZone is needed if the file has times without one. select chooses clusters"
                            + " as in waves. Importing a calendar with the same name replaces its events.")
    public Response importCalendar(
            @PathParam("name") String name,
            @QueryParam("as") @Nullable String as,
            @QueryParam("timeZone") @Nullable String timeZone,
            @QueryParam("select") @Nullable String select,
            @QueryParam("allowEmpty") @Nullable String allowEmpty,
            String text) {
        boolean asWindow = "window".equals(as);
        if (!asWindow && as != null && !as.equals("freeze")) {
            throw Refusal.invalid("as is freeze or window, not '" + as + "'", List.of());
        }
        ProgramService.CalendarImport calendarImport = new ProgramService.CalendarImport(
                text,
                name,
                Optional.ofNullable(select).map(ProgramResource::parseSelector),
                timeZone == null ? CalendarDefaultZone.determine(text) : parseZone(timeZone),
                BooleanQueryParameter.parse("allowEmpty", allowEmpty));
        return toJsonResponse(programs.importCalendar(calendarImport, asWindow, caller.actor()));
    }

    private static Selector parseSelector(String text) {
        try {
            return Selector.parse(text);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalid(String.valueOf(e.getMessage()), List.of());
        }
    }

    private static ZoneId parseZone(String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw Refusal.invalid("'" + text + "' is not a time zone: write one such as Europe/Berlin", List.of());
        }
    }

    @PUT
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Consumes({MediaType.APPLICATION_JSON, YAML})
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Replace the program (JSON or YAML). It applies at once to everything that starts from now on",
            description =
                    "Send the ETag of the version that you replace as If-Match, or If-None-Match: * for the first one."
                            + " 428: you sent neither, and the server has convoy.api.require-if-match. 412: someone else has changed the program meanwhile. 422: nothing"
                            + " was changed, and problems[] lists each problem with its place; a new selector that matches no"
                            + " cluster is one, unless allowEmpty=true. comment says why; the list of versions shows it.")
    public Response replaceProgram(
            @BeanParam Preconditions preconditions,
            @QueryParam("allowEmpty") @Nullable String allowEmpty,
            @QueryParam("comment") @Nullable String comment,
            String document) {
        Optional<Long> expectedVersion =
                preconditions.resolveExpectedVersion(programs.readProgram().version(), requiresIfMatch.get());
        Program program = ProgramSerializer.parse(document);
        ProgramChange change = new ProgramChange(
                program,
                expectedVersion,
                BooleanQueryParameter.parse("allowEmpty", allowEmpty),
                Optional.ofNullable(comment).orElse(""));
        return ProgramProblemLocator.withProblemLocations(
                document, () -> toJsonResponse(programs.replaceProgram(change, caller.actor())));
    }
}
