package io.convoy.web.console.applications;

import io.convoy.common.base.RunId;
import io.convoy.identity.roles.Permission;
import io.convoy.web.api.applications.AnswerRequest;
import io.convoy.web.api.applications.CallerApplications;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.console.page.PageSupport;
import io.convoy.web.console.page.Section;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Handles the forms of a board. */
@Path("/ui/runs/{id}/applications/{application}")
@Blocking
@Produces(MediaType.TEXT_HTML)
class AnswerFormResource {

    private final PageSupport pages;
    private final CallerApplications applications;

    AnswerFormResource(PageSupport pages, CallerApplications applications) {
        this.pages = pages;
        this.applications = applications;
    }

    @POST
    @RequiresPermission(Permission.APPLICATION_ANSWER)
    @Operation(hidden = true)
    public Response submitAnswer(
            @PathParam("id") String id,
            @PathParam("application") String application,
            @FormParam("answer") @Nullable String answer,
            @FormParam("question") @Nullable String question,
            @FormParam("reason") @Nullable String reason,
            @FormParam("from") @Nullable String from) {
        RunId run = RunId.parse(id);
        Integer number = question != null && question.matches("\\d{1,9}") ? Integer.valueOf(question) : null;
        applications.answer(run, application, new AnswerRequest(answer, number, PageSupport.requireReason(reason)));
        return pages.redirectWithMessage(
                "run".equals(from)
                        ? "/ui/runs/" + run
                        : ("own".equals(from) ? Section.MY_CLUSTERS : Section.APPLICATIONS).path(),
                "The answer for " + application + " was recorded");
    }
}
