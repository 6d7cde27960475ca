package io.convoy.web.console.program;

import io.convoy.common.base.UrlForm;
import io.convoy.identity.roles.Permission;
import io.convoy.program.scheduling.service.ProgramService;
import io.convoy.program.scheduling.service.ScheduleService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.RequiresPermission;
import io.convoy.web.console.page.PageSupport;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Handles the form on a wave's page that commits or withdraws its dates. */
@Path("/ui/program/commitments/{wave}")
@Blocking
class CommitmentResource {

    private final PageSupport pages;
    private final ScheduleService schedules;
    private final ProgramService programs;
    private final CallerIdentity caller;

    CommitmentResource(PageSupport pages, ScheduleService schedules, ProgramService programs, CallerIdentity caller) {
        this.pages = pages;
        this.schedules = schedules;
        this.programs = programs;
        this.caller = caller;
    }

    @POST
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(hidden = true)
    public Response changeCommitment(
            @PathParam("wave") String wave, @FormParam("withdraw") boolean withdraw, @FormParam("p80") boolean p80) {
        if (withdraw) {
            programs.withdrawCommitment(schedules.current(), wave, caller.actor());
        } else {
            programs.commitWave(schedules.currentSnapshot(), wave, p80, caller.actor());
        }
        return pages.redirectWithMessage(
                "/ui/waves/" + UrlForm.encodeComponent(wave),
                "The dates of wave " + wave + " are " + (withdraw ? "withdrawn" : "committed"));
    }
}
