package io.convoy.web.api.program;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Refusal;
import io.convoy.identity.roles.Permission;
import io.convoy.program.assessment.Readiness;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.scheduling.service.BaselineService;
import io.convoy.program.scheduling.service.BurnUp;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.scheduling.service.ProgramService;
import io.convoy.program.scheduling.service.ScheduleService;
import io.convoy.web.api.http.BooleanQueryParameter;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Serves the schedule of the fleet's migration, and manages the dates that it is compared with: the baseline (a saved
 * copy of the schedule), the deadline and the clusters' agreed cutover dates.
 */
@Path("/api/v1/program")
@Blocking
class ScheduleResource {

    private final VisibleSchedule schedules;
    private final ScheduleService fleetSchedules;
    private final ProgramService programs;
    private final BaselineService baselines;
    private final CallerIdentity caller;

    ScheduleResource(
            VisibleSchedule schedules,
            ScheduleService fleetSchedules,
            ProgramService programs,
            BaselineService baselines,
            CallerIdentity caller) {
        this.schedules = schedules;
        this.fleetSchedules = fleetSchedules;
        this.programs = programs;
        this.baselines = baselines;
        this.caller = caller;
    }

    /** The request to set the deadline. */
    public record DeadlineRequest(@Nullable String date) {}

    /** The request to set an agreed cutover date. */
    public record CutoverRequest(
            @Nullable String date,
            @Nullable String timeZone,
            @Nullable String lead) {}

    @GET
    @Path("/schedule")
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(
            summary = "Get the dates of the program, its waves and its clusters, with their delay against the"
                    + " baseline (a saved schedule)",
            description = "If `status` is `NEVER_ENDS`, the program cannot finish until an operator changes something."
                    + " `neverBecause` gives the cause.")
    public ProgramSchedule getSchedule() {
        return schedules.load();
    }

    @GET
    @Path("/burn-up")
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "Get the number of clusters migrated by each day: scheduled, in the baseline, and actual")
    public BurnUp getBurnUp() {
        return BurnUp.of(schedules.load());
    }

    @PUT
    @Path("/baseline")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(summary = "Save the current schedule as the baseline. Returns 409 if the program would never end")
    public ProgramSchedule saveBaseline() {
        baselines.saveBaseline(caller.actor());
        return schedules.load();
    }

    @DELETE
    @Path("/baseline")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(summary = "Remove the baseline")
    public void removeBaseline() {
        baselines.removeBaseline(caller.actor());
    }

    @PUT
    @Path("/deadline")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(summary = "Set the last day (UTC) on which the program should end")
    public ProgramSchedule setDeadline(@Nullable DeadlineRequest request) {
        LocalDate day =
                parse("/date", request == null ? null : request.date(), LocalDate::parse, "a date such as 2027-09-30");
        programs.setDeadline(Optional.of(day), caller.actor());
        return schedules.load();
    }

    @DELETE
    @Path("/deadline")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(summary = "Remove the deadline")
    public void removeDeadline() {
        programs.setDeadline(Optional.empty(), caller.actor());
    }

    @PUT
    @Path("/cutovers/{cluster}")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(
            summary = "Set the agreed cutover date of a cluster. Its cutover does not begin earlier",
            description = "A date that cannot be met is still stored. The cluster's `agreed.problem` field then"
                    + " explains why it cannot be met.")
    public ProgramSchedule agreeCutover(@PathParam("cluster") ClusterName cluster, @Nullable CutoverRequest request) {
        CutoverRequest given = request == null ? new CutoverRequest(null, null, null) : request;
        Optional<ZoneId> zone = Optional.ofNullable(given.timeZone())
                .map(text -> parse("/timeZone", text, ZoneId::of, "a time zone such as Europe/Berlin"));
        AgreedCutover dated = parse(
                "/date",
                given.date(),
                text -> AgreedCutover.of(cluster, text, zone),
                "a date such as 2027-02-17, or 2027-02-17T09:00");
        programs.agreeCutover(
                given.lead() == null
                        ? dated
                        : parse(
                                "/lead",
                                given.lead(),
                                text -> new AgreedCutover(
                                        cluster, dated.date(), zone, Optional.of(DurationText.parse(text))),
                                "a length of time such as 14d, at most ten years"),
                caller.actor());
        return schedules.load();
    }

    @DELETE
    @Path("/cutovers/{cluster}")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(summary = "Remove the agreed cutover date of a cluster. A run that waits for it continues")
    public void removeCutover(@PathParam("cluster") ClusterName cluster) {
        programs.removeCutover(cluster, caller.actor());
    }

    @GET
    @Path("/commitments/{wave}/readiness")
    @RequiresPermission(value = Permission.FLEET_READ, anywhere = true)
    @Operation(summary = "Count the ready, blocked and approved clusters of a wave, before its dates are committed")
    public Readiness getReadiness(@PathParam("wave") String wave) {
        schedules.load().requireWave(wave);
        return schedules.loadReadiness(Optional.of(wave));
    }

    @PUT
    @Path("/commitments/{wave}")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(
            summary = "Commit the scheduled dates of a wave. None of its clusters starts or cuts over earlier",
            description =
                    "Repeating this adds new clusters, and replaces the committed dates that can no longer be met. With `p80=true`, each cutover gets a day that it meets in 80 % of the simulations.")
    public ProgramSchedule commitWave(@PathParam("wave") String wave, @QueryParam("p80") @Nullable String p80) {
        programs.commitWave(
                fleetSchedules.currentSnapshot(), wave, BooleanQueryParameter.parse("p80", p80), caller.actor());
        return schedules.load();
    }

    @DELETE
    @Path("/commitments/{wave}")
    @RequiresPermission(Permission.PROGRAM_WRITE)
    @Operation(summary = "Withdraw the committed dates of a wave. Dates that were agreed for single clusters stay")
    public void withdrawCommitment(@PathParam("wave") String wave) {
        programs.withdrawCommitment(fleetSchedules.current(), wave, caller.actor());
    }

    private static <T> T parse(String pointer, @Nullable String text, Function<String, T> parser, String expected) {
        if (text == null) {
            throw Refusal.invalidAt(pointer, "This is missing: write " + expected);
        }
        try {
            return parser.apply(text);
        } catch (DateTimeException | IllegalArgumentException e) {
            throw Refusal.invalidAt(pointer, "'" + text + "' is not valid here: write " + expected);
        }
    }
}
