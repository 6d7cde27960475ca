package io.convoy.migration.execution.run;

import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.WorkInFlight;
import java.time.Duration;
import java.util.Optional;

/**
 * The step that a run is about to start or continue.
 *
 * @param begun whether an attempt in this direction (forward or rollback) is in progress
 * @param longest the 90th percentile of the step's forward duration, which is checked against maintenance windows and
 *     written to the audit log
 * @param downtime the client downtime to which the step belongs
 * @param areClientsDown whether that downtime is under way, so that the run must not be interrupted
 */
public record UpcomingStep(
        PlannedStep planned,
        RunState.Direction direction,
        boolean begun,
        Duration longest,
        Optional<ClientDowntime> downtime,
        boolean areClientsDown) {

    /** Returns whether the run is rolling back, so that the step is being undone. */
    public boolean isWayBack() {
        return direction == RunState.Direction.BACK;
    }

    /** Returns whether the run must not be interrupted, because of the step in progress or because clients are down. */
    public boolean isInItsMidst() {
        return areClientsDown
                || (begun
                        && !direction
                                .selectStep(planned)
                                .map(Step::canBeInterrupted)
                                .orElse(true));
    }

    /** Returns the work in flight that follows from the plan alone. A handler may have more to wind down. */
    public WorkInFlight workInFlight() {
        if (downtime.isPresent()) {
            return areClientsDown ? WorkInFlight.STOPPED_CLIENTS : WorkInFlight.NONE;
        }
        return !begun || (isWayBack() && planned.apply().isWatch())
                ? WorkInFlight.NONE
                : WorkInFlight.of(planned.apply());
    }

    /** Returns the work that the handler may have in flight. A rollback tries nothing, because the clients know the old side. */
    public WorkInFlight workToWindDown() {
        return direction
                .selectStep(planned)
                .map(Step::workToWindDown)
                .filter(work -> begun && !(isWayBack() && work == WorkInFlight.CLIENT_TRIAL))
                .orElse(WorkInFlight.NONE);
    }

    /** Returns whether completing this step makes a rollback impossible. */
    public boolean passesPointOfNoReturn() {
        return !isWayBack() && planned.apply() instanceof GeneralStep.PointOfNoReturn;
    }
}
