package io.convoy.api.runs;

import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Needs;
import io.convoy.api.http.Page;
import io.convoy.api.http.Paging;
import io.convoy.api.inventory.RunStates;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.engine.RunAbandonment;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.store.RunReport;
import io.convoy.identity.roles.Permission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Clock;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.jspecify.annotations.Nullable;

/** Serves runs and accepts the operators' commands for them. */
@Path("/api/v1/runs")
@Blocking
class RunsResource {

    private final RunService runs;
    private final RunOrders orders;
    private final OverrideOrders overrides;
    private final RunAbandonment abandonment;
    private final CallerRights rights;
    private final Clock clock;

    RunsResource(
            RunService runs,
            RunOrders orders,
            OverrideOrders overrides,
            RunAbandonment abandonment,
            CallerRights rights,
            Clock clock) {
        this.runs = runs;
        this.orders = orders;
        this.overrides = overrides;
        this.abandonment = abandonment;
        this.rights = rights;
        this.clock = clock;
    }

    /** Lists the runs that the caller may see, newest first. */
    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "Runs, newest first")
    public Page<RunSummary> list(
            @QueryParam("cluster") @Nullable String cluster,
            @QueryParam("state") @Nullable String state,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        String wanted = RunStates.parse(state);
        return Paging.of(limit, after)
                .of(
                        runs.listAll().stream()
                                .filter(run -> rights.see(run.cluster()))
                                .filter(run ->
                                        cluster == null || run.cluster().value().equals(cluster))
                                .filter(run ->
                                        wanted == null || run.state().word().equals(wanted))
                                .map(run -> RunSummary.of(run, rights))
                                .toList(),
                        RunSummary::id);
    }

    @GET
    @Needs(Permission.FLEET_READ)
    @Path("/{id}")
    @Operation(summary = "One run with its steps, attempts, progress and evidence")
    public RunDetail get(@PathParam("id") String id) {
        RunReport report = runs.createReport(RunId.parse(id));
        return RunDetail.of(report, abandonment.listLeftovers(report.run()), rights, clock.instant());
    }

    /** The request body with the reason for a command. The reason is stored in the audit log. */
    public record Reason(@Nullable String reason) {
        static String of(@Nullable Reason given) {
            return given == null || given.reason() == null ? "" : given.reason();
        }
    }

    /** Pauses the run at its next safe point. */
    @POST
    @Needs(Permission.MOVE_STOP)
    @Path("/{id}/pause")
    @Operation(summary = "Pause a run at its next safe point")
    public RunSummary pause(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return RunSummary.of(orders.pause(RunId.parse(id), Reason.of(reason)), rights);
    }

    @POST
    @Needs(Permission.MOVE_START)
    @Path("/{id}/resume")
    @Operation(summary = "Resume a paused run")
    public RunSummary resume(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return RunSummary.of(orders.resume(RunId.parse(id), Reason.of(reason)), rights);
    }

    /** Retries the step that needs attention. */
    @POST
    @Needs(Permission.MOVE_START)
    @Path("/{id}/retry")
    @Operation(summary = "Retry the step that needs attention")
    public RunSummary retry(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return RunSummary.of(orders.retry(RunId.parse(id), Reason.of(reason)), rights);
    }

    /** Undoes all steps in reverse order. Answers 409 after the point of no return. */
    @POST
    @Needs(Permission.MOVE_UNDO)
    @Path("/{id}/rollback")
    @Operation(summary = "Roll back all steps, last one first. 409 after the point of no return")
    public RunSummary rollBack(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return RunSummary.of(orders.rollBack(RunId.parse(id), Reason.of(reason)), rights);
    }

    /** The request body for confirming a step, with an optional comment. */
    public record Confirmation(@Nullable String comment) {}

    /** Confirms a gate, which is a step that waits for an operator. */
    @POST
    @Needs(Permission.GATE_ANSWER)
    @Path("/{id}/steps/{step}/confirmation")
    @Operation(summary = "Confirm a step that waits for a person")
    public RunDetail confirm(
            @PathParam("id") String id, @PathParam("step") String step, @Nullable Confirmation confirmation) {
        String comment = confirmation == null || confirmation.comment() == null ? "" : confirmation.comment();
        orders.confirm(RunId.parse(id), StepId.parse(step), comment);
        return get(id);
    }

    /**
     * The request body for overriding a step.
     *
     * @param lose the names of exactly the losses to which a guard objects
     */
    public record OverrideRequest(
            @Nullable String reason, @Nullable List<String> lose) {}

    @POST
    @Needs(Permission.MOVE_OVERRIDE)
    @Path("/{id}/steps/{step}/override")
    @Operation(
            summary =
                    "Mark the current step or its undo as done by hand. 409 if a guard objects, unless 'lose' names exactly what will be lost")
    public RunDetail override(
            @PathParam("id") String id, @PathParam("step") String step, @Nullable OverrideRequest request) {
        OverrideRequest given = request == null ? new OverrideRequest(null, null) : request;
        overrides.override(RunId.parse(id), StepId.parse(step), given.lose(), given.reason());
        return get(id);
    }

    /**
     * The request body for a waiver.
     *
     * @param names the names as they appear in the objections of the current step, for example {@code group:reports}
     */
    public record WaiverRequest(
            @Nullable String reason, @Nullable List<String> names) {}

    @POST
    @Needs(Permission.MOVE_OVERRIDE)
    @Path("/{id}/waivers")
    @Operation(summary = "Leave named clients, groups or tables out of the run's checks")
    public RunDetail waive(@PathParam("id") String id, @Nullable WaiverRequest request) {
        WaiverRequest given = request == null ? new WaiverRequest(null, null) : request;
        overrides.waive(RunId.parse(id), given.names(), given.reason());
        return get(id);
    }

    @POST
    @Needs(Permission.MOVE_OVERRIDE)
    @Path("/{id}/abandon")
    @Operation(summary = "End a run where it stands, release its leases and list what is left. Nothing is deleted")
    public RunDetail abandon(@PathParam("id") String id, @Nullable Reason reason) {
        overrides.abandon(RunId.parse(id), Reason.of(reason));
        return get(id);
    }
}
