package io.convoy.program.scheduling.admission;

import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.program.simulation.run.DurationCalibration;
import io.quarkus.test.Mock;
import jakarta.inject.Singleton;
import java.time.Clock;

/** Keeps schedules independent of the runs that earlier tests have finished, and of the moment at which the real cache expires. */
@Mock
@Singleton
class FixedDurationCalibrator extends DurationCalibrator {
    FixedDurationCalibrator(RunService runs, RosterCache rosterCache, ConfirmationStore confirmations, Clock clock) {
        super(runs, rosterCache, confirmations, clock);
    }

    @Override
    public DurationCalibration current() {
        return DurationCalibration.AS_EXPECTED;
    }
}
