package io.convoy.web.api.runs;

import io.convoy.common.base.RunId;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.execution.runner.RunTuner;
import io.convoy.web.api.http.RequiresPermission;
import io.smallrye.common.annotation.Blocking;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/** Shows and changes the copy rate and the longest freeze of a run. */
@Path("/api/v1/runs/{id}/tuning")
@Blocking
class TuningResource {

    private final RunTuner tuner;
    private final CallerTuning tuning;

    TuningResource(RunTuner tuner, CallerTuning tuning) {
        this.tuner = tuner;
        this.tuning = tuning;
    }

    /**
     * The values to change; at least one is needed.
     *
     * @param throttle per second and node: a number of bytes, or a size such as {@code 50MiB}
     * @param longestFreeze a length of time such as {@code 30m}
     */
    public record TuningRequest(
            @Nullable Object throttle,
            @Nullable String longestFreeze,
            @Nullable String reason) {}

    @GET
    @RequiresPermission(Permission.FLEET_READ)
    @Operation(summary = "A run's throttle in bytes per second and node, and where it comes from")
    public RunTuner.RunThrottle getTuning(@PathParam("id") String id) {
        return tuner.getThrottle(RunId.parse(id));
    }

    @PUT
    @RequiresPermission(Permission.MOVE_START)
    @Operation(summary = "Change a run's throttle or longest freeze at once, without an approval")
    public RunTuner.RunThrottle setTuning(@PathParam("id") String id, @Nullable TuningRequest request) {
        TuningRequest requestOrEmpty = request == null ? new TuningRequest(null, null, null) : request;
        Optional<String> throttle =
                Optional.ofNullable(requestOrEmpty.throttle()).map(Object::toString);
        String reason = Objects.requireNonNullElse(requestOrEmpty.reason(), "");
        String longestFreeze = requestOrEmpty.longestFreeze();
        return longestFreeze == null
                ? tuning.tune(RunId.parse(id), Optional.of(throttle.orElse("")), reason)
                : tuning.tuneFreeze(RunId.parse(id), longestFreeze, throttle, reason);
    }

    @DELETE
    @RequiresPermission(Permission.MOVE_START)
    @Operation(summary = "Return to the throttle of the open window, or else of the plan")
    public RunTuner.RunThrottle resetTuning(@PathParam("id") String id) {
        return tuning.tune(RunId.parse(id), Optional.empty(), "");
    }
}
