package io.convoy.web.api.runs;

import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunLog;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the log and the copy rates of a run. */
@Path("/api/v1/runs")
@Blocking
class RunLogResource {

    private final RunService runs;
    private final RunLog log;
    private final NoteStore notes;
    private final CallerPermissions permissions;

    RunLogResource(RunService runs, RunLog log, NoteStore notes, CallerPermissions permissions) {
        this.permissions = permissions;
        this.runs = runs;
        this.log = log;
        this.notes = notes;
    }

    /** The average copy rate in a period. */
    public record CopyRateBody(Instant from, Instant until, long perSecond, CopyHistory.CopyUnit unit) {}

    @GET
    @Path("/{id}/log")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(
            summary = "List the lines of a run's log, oldest first",
            description = "To follow the log, repeat the request with the `number` of the last line as `after`.")
    public Page<RunLog.NumberedLine> listLogLines(
            @PathParam("id") String id,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        Paging paging = Paging.of(limit, after);
        String number = paging.after().orElse("0");
        if (!number.matches("\\d{1,18}")) {
            throw Refusal.invalidAt("", "after is the number of a line");
        }
        return Paging.of(limit, null)
                .selectPage(
                        log.listLines(requireRun(id), Long.parseLong(number), paging.limit() + 1).stream()
                                .map(line -> line.redact(permissions::redactReason))
                                .toList(),
                        line -> Long.toString(line.number()));
    }

    @GET
    @Path("/{id}/copy-rates")
    @RequiresPermission(Permission.FLEET_READ)
    @Transactional
    @Operation(summary = "List how fast a run has copied data, oldest period first")
    public Page<CopyRateBody> listCopyRates(@PathParam("id") String id) {
        return new Page<>(
                CopyHistory.find(notes.open(requireRun(id))).stream()
                        .flatMap(history -> history.periods().stream()
                                .map(period -> new CopyRateBody(
                                        period.from(), period.until(), Math.round(period.perSecond()), history.unit())))
                        .toList(),
                null);
    }

    private RunId requireRun(String text) {
        RunId id = RunId.parse(text);
        return runs.find(id)
                .orElseThrow(() -> Refusal.notFound("There is no run " + id))
                .id();
    }
}
