package io.convoy.migration.execution.run;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a run may start or continue a step, for example according to maintenance windows and concurrency
 * limits. It is consulted at the start of each poll, inside the transaction that stores the attempt.
 */
public interface StartPermission {

    /** Returns why the step may not proceed now. The claim decides whether the run rests at once or winds down first. */
    Optional<Interruption> findInterruption(Run run, UpcomingStep upcomingStep, Instant now);

    /** Returns the 90th percentile of the duration of a step with the given expected duration. */
    Duration estimateP90(Duration expected);

    /** Returns the bytes per second and node that the run's open window prescribes, if any. */
    default Optional<Long> findWindowThrottle(Run run, Instant now) {
        return Optional.empty();
    }
}
