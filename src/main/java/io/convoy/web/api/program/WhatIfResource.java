package io.convoy.web.api.program;

import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.rules.document.ProgramProblemLocator;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.scheduling.service.ProgramService;
import io.convoy.program.scheduling.timeline.Trial;
import io.convoy.program.scheduling.timeline.WhatIfService;
import io.convoy.program.simulation.forecast.LimitCost;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import io.vertx.core.http.HttpServerResponse;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Forecasts how a change to the program (the waves and scheduling rules of the fleet's migration) would move the end
 * dates, without storing the change.
 */
@Path("/api/v1/program/what-if")
@Blocking
class WhatIfResource {

    private final WhatIfService whatIfService;
    private final ProgramService programs;

    WhatIfResource(WhatIfService whatIfService, ProgramService programs) {
        this.whatIfService = whatIfService;
        this.programs = programs;
    }

    /**
     * The request body that describes the changed program (the waves and scheduling rules) to simulate.
     *
     * @param document the whole program as YAML or JSON; if absent, the stored program is used
     * @param changes changes to single values, such as {@code limits.clusters=12}, {@code freezes=[]} or {@code
     *     waves.0.order=LONGEST_FIRST}
     */
    public record Question(
            @Nullable String document, @Nullable List<String> changes) {}

    @POST
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(
            summary = "Simulate a change to the program, and return when the program, its waves and its clusters"
                    + " would end. Nothing is stored",
            description = "Send a complete program in `document`, or a list of edits in `changes`, such as"
                    + " `limits.clusters=12`, `freezes=[]` or `waves.0.order=LONGEST_FIRST`. Status 422 means that"
                    + " the resulting program is invalid and could not be stored; `problems` gives the lines with"
                    + " errors.")
    public Trial simulateChange(@Nullable Question request, @Context HttpServerResponse response) {
        String document = request == null ? null : request.document();
        List<String> changes =
                Optional.ofNullable(request).map(Question::changes).orElse(List.of());
        if (document == null) {
            if (changes.isEmpty()) {
                throw Refusal.invalidAt("/changes", "Say what to change: {\"changes\": [\"limits.clusters=12\"]}");
            }
            return whatIfService.evaluate(programs.readProgram().program(), changes, response::closed);
        }
        Program program = programs.previewFile(ProgramSerializer.parseFile(document));
        return ProgramProblemLocator.withProblemLocations(
                document, () -> whatIfService.evaluate(program, changes, response::closed));
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/costs")
    @Operation(summary = "How much sooner the program would end without each of its limits and rules")
    public Page<LimitCost> listLimitCosts() {
        return new Page<>(whatIfService.estimateRuleCosts(), null);
    }
}
