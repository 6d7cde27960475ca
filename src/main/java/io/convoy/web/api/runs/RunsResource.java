package io.convoy.web.api.runs;

import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunAbandonment;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.program.scheduling.service.Rehearsals;
import io.convoy.program.scheduling.state.MigrationStatusService;
import io.convoy.program.scheduling.state.RunStatus;
import io.convoy.program.scheduling.triage.RunCondition;
import io.convoy.program.scheduling.triage.RunSignalsReader;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.http.Page;
import io.convoy.web.api.http.Paging;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.identity.GateAnswerers;
import io.convoy.web.api.inventory.RunStateNames;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/**
 * Serves runs and accepts the operators' commands for them. A run is one execution of a cluster's migration plan. In
 * the API descriptions, a guard is a safety check before a deletion, and a lease is a cluster setting that the run has
 * changed temporarily.
 */
@Path("/api/v1/runs")
@Blocking
class RunsResource {

    private final RunService runs;
    private final CallerRunCommands commands;
    private final CallerOverrideCommands overrides;
    private final RunAbandonment abandonment;
    private final CallerPermissions permissions;
    private final MigrationStatusService statuses;
    private final GateAnswerers answerers;
    private final Rehearsals rehearsals;
    private final RunSignalsReader signals;
    private final Clock clock;

    RunsResource(
            RunService runs,
            CallerRunCommands commands,
            CallerOverrideCommands overrides,
            RunAbandonment abandonment,
            CallerPermissions permissions,
            MigrationStatusService statuses,
            GateAnswerers answerers,
            Rehearsals rehearsals,
            RunSignalsReader signals,
            Clock clock) {
        this.signals = signals;
        this.runs = runs;
        this.commands = commands;
        this.overrides = overrides;
        this.abandonment = abandonment;
        this.permissions = permissions;
        this.statuses = statuses;
        this.answerers = answerers;
        this.rehearsals = rehearsals;
        this.clock = clock;
    }

    /** Lists the runs that the caller may see, newest first. */
    @GET
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "Runs, newest first")
    public Page<RunSummary> listRuns(
            @QueryParam("cluster") @Nullable String cluster,
            @QueryParam("state") @Nullable String state,
            @QueryParam("limit") @Nullable String limit,
            @QueryParam("after") @Nullable String after) {
        String wantedState = RunStateNames.parse(state);
        Page<Run> page = Paging.of(limit, after)
                .selectPage(
                        runs.listAll().stream()
                                .filter(run -> permissions.canSeeCluster(run.cluster()))
                                .filter(run ->
                                        cluster == null || run.cluster().value().equals(cluster))
                                .filter(run -> wantedState == null
                                        || run.state().word().equals(wantedState))
                                .toList(),
                        run -> run.id().toString());
        return new Page<>(page.items().stream().map(this::summarize).toList(), page.next());
    }

    private RunSummary summarize(Run run) {
        return RunSummary.of(statuses.readRun(run), rehearsals.isRehearsal(run.id()), permissions);
    }

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Path("/{id}")
    @Operation(summary = "One run with its steps, attempts, progress and evidence")
    public RunDetail getRun(@PathParam("id") String id) {
        RunReport report = runs.createReport(RunId.parse(id)).redact(permissions::redactReason);
        RunStatus status = statuses.readRun(report.run());
        Optional<String> whoMayAnswer = status.position()
                .filter(position -> status.isAtGate())
                .map(position -> answerers.describe(
                        report.run(),
                        report.steps().get(position.step() - 1).planned().id()));
        return RunDetail.of(
                report,
                RunSummary.of(status, rehearsals.isRehearsal(report.run().id()), permissions),
                abandonment.listLeftovers(report.run()),
                whoMayAnswer,
                signals.listConditions(report.run(), permissions.toAudience()).stream()
                        .map(RunCondition::of)
                        .toList(),
                clock.instant());
    }

    /** The request body with the reason for a command. The reason is stored in the audit log. */
    public record Reason(@Nullable String reason) {
        static String textOrEmpty(@Nullable Reason body) {
            return body == null || body.reason() == null ? "" : body.reason();
        }
    }

    /** Pauses the run at its next safe point. */
    @POST
    @RequiresPermission(Permission.MOVE_STOP)
    @Path("/{id}/pause")
    @Operation(summary = "Pause a run at its next safe point")
    public RunSummary pauseRun(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return summarize(commands.pauseRun(RunId.parse(id), Reason.textOrEmpty(reason)));
    }

    @POST
    @RequiresPermission(Permission.MOVE_START)
    @Path("/{id}/resume")
    @Operation(summary = "Resume a paused run")
    public RunSummary resumeRun(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return summarize(commands.resumeRun(RunId.parse(id), Reason.textOrEmpty(reason)));
    }

    /** Retries the failed step of a run that is in the state NEEDS_ATTENTION. */
    @POST
    @RequiresPermission(Permission.MOVE_RETRY)
    @Path("/{id}/retry")
    @Operation(summary = "Retry the step that needs attention")
    public RunSummary retryRun(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return summarize(commands.retryRun(RunId.parse(id), Reason.textOrEmpty(reason)));
    }

    @POST
    @RequiresPermission(Permission.MOVE_STOP)
    @Path("/{id}/acknowledgement")
    @Operation(summary = "Tell others that you are attending to the run. The run itself does not change")
    @APIResponse(responseCode = "204", description = "The run is acknowledged")
    public void acknowledgeRun(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        commands.acknowledgeRun(RunId.parse(id), Reason.textOrEmpty(reason));
    }

    /** Undoes all steps in reverse order. Answers 409 after the point of no return. */
    @POST
    @RequiresPermission(Permission.MOVE_UNDO)
    @Path("/{id}/rollback")
    @Operation(summary = "Roll back all steps in reverse order. Returns 409 after the point of no return")
    public RunSummary rollBackRun(@PathParam("id") String id, @RequestBody(required = false) @Nullable Reason reason) {
        return summarize(commands.rollBackRun(RunId.parse(id), Reason.textOrEmpty(reason)));
    }

    /** The request body for confirming a step, with an optional comment. */
    public record Confirmation(@Nullable String comment) {}

    /** Confirms a gate, which is a step that waits for an operator. */
    @POST
    @RequiresPermission(Permission.GATE_ANSWER)
    @Path("/{id}/steps/{step}/confirmation")
    @Operation(summary = "Confirm a step that waits for a person")
    public RunDetail confirmStep(
            @PathParam("id") String id, @PathParam("step") String step, @Nullable Confirmation confirmation) {
        String comment = confirmation == null || confirmation.comment() == null ? "" : confirmation.comment();
        commands.confirmStep(RunId.parse(id), StepId.parse(step), comment);
        return getRun(id);
    }

    /**
     * The request body for overriding a step, which marks it as done by hand.
     *
     * @param lose the names of the data losses that the operator accepts; if a safety check blocks the step, the list
     *     must name exactly the losses that the check reports
     */
    public record OverrideRequest(
            @Nullable String reason, @Nullable List<String> lose) {}

    @POST
    @RequiresPermission(Permission.MOVE_OVERRIDE)
    @Path("/{id}/steps/{step}/override")
    @Operation(
            summary = "Mark the current step or its undo step as done manually. If a guard (a check against data"
                    + " loss) blocks the step, returns 409 unless `lose` names exactly what will be lost")
    public RunDetail overrideStep(
            @PathParam("id") String id, @PathParam("step") String step, @Nullable OverrideRequest request) {
        OverrideRequest requestOrEmpty = request == null ? new OverrideRequest(null, null) : request;
        overrides.overrideStep(RunId.parse(id), StepId.parse(step), requestOrEmpty.lose(), requestOrEmpty.reason());
        return getRun(id);
    }

    /**
     * The request body for a waiver, which excludes named clients, consumer groups or tables from the run's checks.
     *
     * @param names the names of those clients, groups or tables, exactly as the blocked step reports them, for example
     *     {@code group:reports}
     */
    public record WaiverRequest(
            @Nullable String reason, @Nullable List<String> names) {}

    @POST
    @RequiresPermission(Permission.MOVE_OVERRIDE)
    @Path("/{id}/waivers")
    @Operation(summary = "Exclude the named clients, consumer groups or tables from the run's checks")
    public RunDetail waiveObjections(@PathParam("id") String id, @Nullable WaiverRequest request) {
        WaiverRequest requestOrEmpty = request == null ? new WaiverRequest(null, null) : request;
        overrides.waiveObjections(RunId.parse(id), requestOrEmpty.names(), requestOrEmpty.reason());
        return getRun(id);
    }

    /** A statement that a machine is gone for good. {@code node} is its name or address. */
    public record LostNodeRequest(
            @Nullable String node, @Nullable String reason) {}

    @POST
    @RequiresPermission(Permission.MOVE_OVERRIDE)
    @Path("/{id}/lost-nodes")
    @Operation(summary = "Record that a machine is gone for good, so that the run neither waits for it nor wipes it")
    public RunDetail recordLostNode(@PathParam("id") String id, @Nullable LostNodeRequest request) {
        LostNodeRequest requestOrEmpty = request == null ? new LostNodeRequest(null, null) : request;
        overrides.recordLostNode(RunId.parse(id), requestOrEmpty.node(), requestOrEmpty.reason());
        return getRun(id);
    }

    @POST
    @RequiresPermission(Permission.MOVE_OVERRIDE)
    @Path("/{id}/abandon")
    @Operation(
            summary = "Abandon a run at its current step, restore the settings that it changed temporarily (its"
                    + " leases), and list what it leaves behind. Nothing is deleted")
    public RunDetail abandonRun(@PathParam("id") String id, @Nullable Reason reason) {
        overrides.abandonRun(RunId.parse(id), Reason.textOrEmpty(reason));
        return getRun(id);
    }
}
