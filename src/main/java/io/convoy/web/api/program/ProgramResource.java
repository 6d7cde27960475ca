package io.convoy.web.api.program;

import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.rules.document.CalendarDefaultZone;
import io.convoy.program.rules.document.ProgramFile;
import io.convoy.program.rules.document.ProgramProblemLocator;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.document.Selection;
import io.convoy.program.rules.model.ImportedCalendar;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.selection.Selector;
import io.convoy.program.scheduling.service.ProgramChange;
import io.convoy.program.scheduling.service.ProgramService;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Preconditions;
import io.convoy.web.api.http.RequiresPermission;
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
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/**
 * Serves and replaces the program, the document that schedules the migration of the whole fleet. It defines concurrency
 * limits, maintenance windows, change freezes, waves, dependencies and failure thresholds. See {@code docs/guides/program.md}.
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
    @Operation(
            summary = "Get the migration program. The ETag is the program's version; there is no ETag until the"
                    + " first version is stored")
    @APIResponse(
            responseCode = "200",
            description = "A program file",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.OBJECT)),
                @Content(mediaType = "application/yaml", schema = @Schema(implementation = String.class))
            })
    public Response getJson() {
        return toJsonResponse(programs.readProgram());
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Produces(YAML)
    public Response getYaml() {
        ProgramService.VersionedProgram program = programs.readProgram();
        return toTaggedResponse(program, ProgramSerializer.formatYamlFile(program.toFile()));
    }

    private static Response toJsonResponse(ProgramService.VersionedProgram program) {
        return toTaggedResponse(program, ProgramSerializer.formatJsonFile(program.toFile()));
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
    @Consumes({"text/calendar", MediaType.APPLICATION_OCTET_STREAM})
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Import the events of an iCalendar file for the next two years",
            description = "With `as=freeze` (the default), no cluster is migrated during the events. With `as=window`,"
                    + " clusters are migrated only during the events. `timeZone` is required if the file contains"
                    + " times without a time zone. `select` chooses the clusters, in the selector syntax that waves"
                    + " use. Importing a calendar under an existing name replaces that calendar's events.")
    @APIResponse(
            responseCode = "200",
            description = "The new program file",
            content = @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.OBJECT)))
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
            description = "Send the ETag of the version that you are replacing in `If-Match`, or send `If-None-Match:"
                    + " *` to store the first version. The status is 428 if you send neither header and the server"
                    + " has `convoy.api.require-if-match` enabled, and 412 if the program has been changed in the"
                    + " meantime. It is 422 if the program is invalid: nothing is changed, and `problems` lists each"
                    + " error with its location. A new selector that matches no cluster is an error unless you set"
                    + " `allowEmpty=true`. Use `comment` to give the reason for the change, which appears in the"
                    + " list of versions. A deadline, cutover date or calendar that another route has set stays,"
                    + " unless you read the program, remove the entry and send the rest with its `knownEntries`.")
    @APIResponse(
            responseCode = "200",
            description = "The new program file",
            content = @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(type = SchemaType.OBJECT)))
    public Response replaceProgram(
            @BeanParam Preconditions preconditions,
            @QueryParam("allowEmpty") @Nullable String allowEmpty,
            @QueryParam("comment") @Nullable String comment,
            String document) {
        Optional<Long> expectedVersion =
                preconditions.resolveExpectedVersion(programs.readProgram().version(), requiresIfMatch.get());
        ProgramFile file = ProgramSerializer.parseFile(document);
        Function<Program, ProgramChange> toChange = program -> new ProgramChange(
                program,
                expectedVersion,
                BooleanQueryParameter.parse("allowEmpty", allowEmpty),
                Optional.ofNullable(comment).orElse(""));
        return ProgramProblemLocator.withProblemLocations(
                document, () -> toJsonResponse(programs.applyFile(file, toChange, caller.actor())));
    }
}
