package io.convoy.web.api.runs;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.execution.runner.RunTuner;
import io.convoy.web.api.http.CallerIdentity;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Optional;

/** Changes a run's throttle or longest freeze on behalf of the caller, for the API and the console. */
@ApplicationScoped
public class CallerTuning {

    private static final int MAX_LENGTH = 18;
    private static final Duration MAX_LONGEST_FREEZE = Duration.ofDays(365);

    private final RunTuner tuner;
    private final CallerIdentity caller;

    CallerTuning(RunTuner tuner, CallerIdentity caller) {
        this.tuner = tuner;
        this.caller = caller;
    }

    /**
     * Sets the throttle.
     *
     * @param throttle a number of bytes, or a size such as {@code 50MiB}; empty to return to the window's or the plan's
     */
    public RunTuner.RunThrottle tune(RunId run, Optional<String> throttle, String reason) {
        return tuner.tune(
                run,
                throttle.map(String::strip).map(CallerTuning::parse),
                CallerRunCommands.validateReason(reason),
                caller.actor());
    }

    /** Sets the longest freeze, and the throttle if one is given. If either is refused, neither changes. */
    @Transactional
    public RunTuner.RunThrottle tuneFreeze(RunId run, String longestFreeze, Optional<String> throttle, String reason) {
        RunTuner.RunThrottle tuned = tuner.tuneFreeze(
                run, parseFreeze(longestFreeze), CallerRunCommands.validateReason(reason), caller.actor());
        return throttle.isPresent() ? tune(run, throttle, reason) : tuned;
    }

    private static Duration parseFreeze(String text) {
        Duration longest;
        try {
            longest = DurationText.parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/longestFreeze", "Give a length of time such as 30m or 2h");
        }
        if (longest.compareTo(MigrationTarget.SHORTEST_BOUND) < 0 || longest.compareTo(MAX_LONGEST_FREEZE) > 0) {
            throw Refusal.invalidAt(
                    "/longestFreeze",
                    "The longest freeze is between " + DurationText.format(MigrationTarget.SHORTEST_BOUND) + " and "
                            + DurationText.format(MAX_LONGEST_FREEZE));
        }
        return longest;
    }

    private static ByteSize parse(String text) {
        if (text.isEmpty() || text.length() > MAX_LENGTH) {
            throw Refusal.invalidAt(
                    "/throttle", "Give the bytes per second and node as a number, or as a size such as 50MiB");
        }
        try {
            return ByteSize.parse(text.matches("\\d+") ? text + "B" : text).requireValidThrottle();
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/throttle", String.valueOf(e.getMessage()));
        }
    }
}
