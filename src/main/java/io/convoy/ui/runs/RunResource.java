package io.convoy.ui.runs;

import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Needs;
import io.convoy.api.runs.RunOrders;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.engine.RunAbandonment;
import io.convoy.execution.engine.RunOverrides;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.execution.store.RunReport;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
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
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the page of one run, and handles the forms that control it. */
@Path("/ui/runs/{id}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class RunResource {

    private final Pages pages;
    private final RunService runs;
    private final RunOrders orders;
    private final Surroundings surroundings;
    private final CallerRights rights;
    private final RunOverrides overrides;
    private final RunAbandonment abandonment;

    RunResource(
            Pages pages,
            RunService runs,
            RunOrders orders,
            Surroundings surroundings,
            CallerRights rights,
            RunOverrides overrides,
            RunAbandonment abandonment) {
        this.pages = pages;
        this.runs = runs;
        this.orders = orders;
        this.surroundings = surroundings;
        this.rights = rights;
        this.overrides = overrides;
        this.abandonment = abandonment;
    }

    /**
     * The template of the run page: its phases, the current step, the steps of one phase, and the available actions.
     */
    @CheckedTemplate(basePath = "runs", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record RunPage(
            PageView page, RunView view, @Nullable ClientsView clients, Surroundings.Others others, WaysOut waysOut)
            implements TemplateInstance {}

    @GET
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance page(@PathParam("id") String id, @QueryParam("phase") @Nullable String phase) {
        PageView page = pages.of(Section.RUNS, "Run of");
        RunReport report = runs.createReport(RunId.parse(id));
        Optional<Integer> chosen = Optional.ofNullable(phase)
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt);
        String reason = rights.told(report.run().state().reason());
        return new RunPage(
                page.titled("Run of " + report.run().cluster()),
                RunView.of(report, reason, chosen, page.now()),
                surroundings.clients(report.run(), page.zone()).orElse(null),
                surroundings.others(report.run()),
                WaysOut.of(report, overrides.findRequirement(report.run()), abandonment.listLeftovers(report.run())));
    }

    /** The template that shows the run's state after one of its events. */
    @CheckedTemplate(basePath = "runs", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record ReplayPage(PageView page, Run run, Replay replay) implements TemplateInstance {}

    @GET
    @Path("/replay")
    @Needs(Permission.FLEET_READ)
    @Operation(hidden = true)
    public TemplateInstance replay(@PathParam("id") String id, @QueryParam("event") @Nullable String event) {
        RunReport report = runs.createReport(RunId.parse(id));
        return new ReplayPage(
                pages.of(Section.RUNS, "Replay of " + report.run().cluster()).still(),
                report.run(),
                Replay.of(report.steps(), Pages.number(event)));
    }

    @POST
    @Path("/pause")
    @Needs(Permission.MOVE_STOP)
    @Operation(hidden = true)
    public Response pause(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        orders.pause(RunId.parse(id), Pages.reason(reason));
        return next(id, "The run stops at its next safe point");
    }

    @POST
    @Path("/resume")
    @Needs(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response resume(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        orders.resume(RunId.parse(id), Pages.reason(reason));
        return next(id, "The run continues");
    }

    @POST
    @Path("/retry")
    @Needs(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response retry(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        orders.retry(RunId.parse(id), Pages.reason(reason));
        return next(id, "The step is tried again");
    }

    @POST
    @Path("/rollback")
    @Needs(Permission.MOVE_UNDO)
    @Operation(hidden = true)
    public Response rollBack(@PathParam("id") String id, @FormParam("reason") @Nullable String reason) {
        orders.rollBack(RunId.parse(id), Pages.reason(reason));
        return next(id, "The run undoes its steps, the last one first");
    }

    @POST
    @Path("/answer")
    @Needs(Permission.GATE_ANSWER)
    @Operation(hidden = true)
    public Response answer(
            @PathParam("id") String id,
            @FormParam("step") @Nullable String step,
            @FormParam("reason") @Nullable String reason) {
        orders.confirm(RunId.parse(id), StepId.parse(step == null ? "" : step), Pages.reason(reason));
        return next(id, "Your answer was recorded");
    }

    private Response next(String id, String said) {
        return pages.next("/ui/runs/" + RunId.parse(id), said);
    }
}
