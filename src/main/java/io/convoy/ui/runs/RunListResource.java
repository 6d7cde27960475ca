package io.convoy.ui.runs;

import io.convoy.api.http.CallerRights;
import io.convoy.api.http.Needs;
import io.convoy.api.inventory.RunStates;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.identity.roles.Permission;
import io.convoy.ui.page.PageView;
import io.convoy.ui.page.Pages;
import io.convoy.ui.page.Section;
import io.quarkus.qute.CheckedTemplate;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Serves the list of all runs that the user may see. */
@Path("/ui/runs")
@Blocking
@Produces(MediaType.TEXT_HTML)
class RunListResource {

    private final Pages pages;
    private final RunService runs;
    private final CallerRights rights;

    RunListResource(Pages pages, RunService runs, CallerRights rights) {
        this.pages = pages;
        this.runs = runs;
        this.rights = rights;
    }

    /** The template of the run list, newest run first. */
    @CheckedTemplate(basePath = "runs", defaultName = CheckedTemplate.HYPHENATED_ELEMENT_NAME)
    record RunListPage(PageView page, RunList list) implements TemplateInstance {}

    @GET
    @Needs(value = Permission.FLEET_READ, anywhere = true)
    @Operation(hidden = true)
    public TemplateInstance page(
            @QueryParam("state") @Nullable String state, @QueryParam("page") @Nullable String number) {
        PageView page = pages.of(Section.RUNS, "Runs");
        List<Run> seen =
                runs.listAll().stream().filter(run -> rights.see(run.cluster())).toList();
        String wanted = state == null || state.isBlank() ? "" : Objects.requireNonNullElse(RunStates.parse(state), "");
        return new RunListPage(page, new RunList(seen, wanted, Pages.number(number), pages.address()));
    }
}
