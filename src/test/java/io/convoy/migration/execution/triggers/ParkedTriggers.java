package io.convoy.migration.execution.triggers;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Run;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.time.Duration;

/**
 * Keeps the server's scheduler away from a run that a test polls itself. The scheduler adopts any driven run without a
 * trigger within ten seconds, and would then take the test's requests to pause or roll back.
 */
@Singleton
public class ParkedTriggers {

    private final RunTriggers triggers;

    ParkedTriggers(RunTriggers triggers) {
        this.triggers = triggers;
    }

    /** Must be called in the transaction that creates the run. */
    public RunId park(Run run) {
        triggers.schedule(run.id(), run.createdAt().plus(Duration.ofDays(365)));
        return run.id();
    }

    @Transactional
    public void remove(RunId run) {
        triggers.remove(run);
    }
}
