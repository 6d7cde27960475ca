package io.convoy.web.console.runs;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.RunId;
import io.convoy.common.base.Texts;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.execution.runner.RunTuner;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.api.runs.CallerTuning;
import io.convoy.web.console.page.PageSupport;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Handles the forms that change a run's throttle and its longest freeze. */
@Path("/ui/runs/{id}/tune")
@Blocking
@Produces(MediaType.TEXT_HTML)
class RunTuningFormResource {

    private final PageSupport pages;
    private final CallerTuning tuning;

    RunTuningFormResource(PageSupport pages, CallerTuning tuning) {
        this.pages = pages;
        this.tuning = tuning;
    }

    @POST
    @RequiresPermission(Permission.MOVE_START)
    @Operation(hidden = true)
    public Response tuneRun(
            @PathParam("id") String id,
            @FormParam("throttle") @Nullable String throttle,
            @FormParam("longestFreeze") @Nullable String longestFreeze,
            @FormParam("reason") @Nullable String reason) {
        RunId run = RunId.parse(id);
        if (longestFreeze != null) {
            RunTuner.RunThrottle tuned =
                    tuning.tuneFreeze(run, longestFreeze, Optional.empty(), PageSupport.requireReason(reason));
            return pages.redirectWithMessage(
                    "/ui/runs/" + run,
                    "Longest freeze: "
                            + DurationText.format(tuned.longestFreeze().orElseThrow()));
        }
        RunTuner.RunThrottle tuned = tuning.tune(run, Texts.findNonBlank(throttle), PageSupport.requireReason(reason));
        return pages.redirectWithMessage("/ui/runs/" + run, "Throttle: " + tuned.describe());
    }
}
