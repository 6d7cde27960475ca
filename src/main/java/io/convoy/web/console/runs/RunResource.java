package io.convoy.web.console.runs;

import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunAbandonment;
import io.convoy.migration.execution.runner.RunOverrides;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.program.scheduling.state.RunStatus;
import io.convoy.web.api.applications.CallerApplications;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.runs.CallerRunCommands;
import io.convoy.web.console.applications.BoardRow;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.PageView;
import io.convoy.web.console.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the page of one run, and handles the forms that control it. */
@Path("/ui/runs/{id}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class RunResource {

    private final RunDiagnosticsLoader diagnostics;
    private final PageSupport pages;
    private final RunService runs;
    private final CallerRunCommands commands;
    private final ExternalActivityLoader activityLoader;
    private final CallerPermissions permissions;
    private final RunOverrides overrides;
    private final RunAbandonment abandonment;
    private final RunContextLoader contextLoader;
    private final CallerApplications applications;

    RunResource(
            PageSupport pages,
            RunService runs,
            CallerRunCommands commands,
            ExternalActivityLoader activityLoader,
            CallerPermissions permissions,
            RunOverrides overrides,
            RunAbandonment abandonment,
            RunContextLoader contextLoader,
            CallerApplications applications,
            RunDiagnosticsLoader diagnostics) {
        this.diagnostics = diagnostics;
        this.pages = pages;
        this.runs = runs;
        this.commands = commands;
        this.activityLoader = activityLoader;
        this.permissions = permissions;
        this.overrides = overrides;
        this.abandonment = abandonment;
        this.contextLoader = contextLoader;
        this.applications = applications;
    }

    /**
     * The template of the run page: its phases, the current step, the steps of one phase, and the available actions.
     */
    @CheckedTemplate(basePath = "runs", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record RunPage(
            PageView page,
            RunPageView view,
            List<BoardRow> board,
            RunContextLoader.RunContext context,
            RunDiagnosticsLoader.RunDiagnostics diagnostics,
            ExternalActivityLoader.ExternalActivity activity,
            RunOverrideOptions overrideOptions,
            List<String> instructions)
            implements TemplateInstance {}

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance showRun(
            @PathParam("id") String id,
            @QueryParam("phase") @Nullable String phase,
            @QueryParam("log") @Nullable String log) {
        PageView page = pages.createView(Section.RUNS, "Run of");
        RunReport report = runs.createReport(RunId.parse(id)).redact(permissions::redactReason);
        Optional<Integer> phaseNumber = Optional.ofNullable(phase)
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt);
        RunStatus status = contextLoader.loadStatus(report.run());
        RunPageView view = RunPageView.of(
                        report, status, permissions.redactReason(status.reason().toString()), phaseNumber, page.now())
                .withEarlyQuestion(runs.findEarlyQuestion(report.run()));
        List<BoardRow> board = BoardRow.listOf(applications.listRows(report.run()), applications);
        return new RunPage(
                page.withTitle("Run of " + report.run().cluster()),
                view,
                board,
                contextLoader.loadContext(view),
                diagnostics.load(report.run(), page.zone(), "long".equals(log)),
                activityLoader.loadActivity(report.run()),
                RunOverrideOptions.of(
                        report, overrides.findRequirement(report.run()), abandonment.listLeftovers(report.run())),
                view.instructions().stream()
                        .filter(line -> board.stream().noneMatch(row -> row.showsInstruction(line)))
                        .toList());
    }

    /** The template that shows the run's state after one of its events. */
    @CheckedTemplate(basePath = "runs", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ReplayPage(PageView page, Run run, RunReplay replay) implements TemplateInstance {}

    @GET
    @Path("/replay")
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance showReplay(@PathParam("id") String id, @QueryParam("event") @Nullable String event) {
        RunReport report = runs.createReport(RunId.parse(id)).redact(permissions::redactReason);
        return new ReplayPage(
                pages.createView(Section.RUNS, "Replay of " + report.run().cluster())
                        .withoutLiveUpdates(),
                report.run(),
                RunReplay.of(report.steps(), PageSupport.parsePageNumber(event)));
    }

    @POST
    @Path("/pause")
    @RequiresPermission(Permission.MOVE_STOP)
    @Operation(hidden = true)
    public Response pauseRun(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        commands.pauseRun(RunId.parse(id), PageSupport.requireReason(reason));
        return redirectToRun(id, "The run stops at its next safe point");
    }

    @POST
    @Path("/resume")
    @RequiresPermission(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response resumeRun(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        commands.resumeRun(RunId.parse(id), PageSupport.requireReason(reason));
        return redirectToRun(id, "The run continues");
    }

    @POST
    @Path("/retry")
    @RequiresPermission(Permission.MOVE_RETRY)
    @Operation(hidden = true)
    public Response retryStep(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        commands.retryRun(RunId.parse(id), PageSupport.requireReason(reason));
        return redirectToRun(id, "The step is tried again");
    }

    @POST
    @Path("/rollback")
    @RequiresPermission(Permission.MOVE_UNDO)
    @Operation(hidden = true)
    public Response rollBack(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        commands.rollBackRun(RunId.parse(id), PageSupport.requireReason(reason));
        return redirectToRun(id, "The run undoes its steps, the last one first");
    }

    @POST
    @Path("/answer")
    @RequiresPermission(Permission.GATE_ANSWER)
    @Operation(hidden = true)
    public Response answerGate(
            @PathParam("id") String id,
            @FormParam("step") @Nullable String step,
            @FormParam("reason") @Nullable String reason) {
        commands.confirmStep(
                RunId.parse(id), StepId.parse(step == null ? "" : step), PageSupport.requireReason(reason));
        return redirectToRun(id, "Your answer was recorded");
    }

    @POST
    @Path("/acknowledge")
    @RequiresPermission(Permission.MOVE_STOP)
    @Operation(hidden = true)
    public Response acknowledgeRun(@PathParam("id") String id) {
        commands.acknowledgeRun(RunId.parse(id), "");
        return redirectToRun(id, "Others now see that you are attending to this run");
    }

    private Response redirectToRun(String id, String message) {
        return pages.redirectWithMessage("/ui/runs/" + RunId.parse(id), message);
    }
}
