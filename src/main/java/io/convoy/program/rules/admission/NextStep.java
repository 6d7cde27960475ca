package io.convoy.program.rules.admission;

import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.plan.model.CopySteps;
import java.time.Duration;
import java.util.function.UnaryOperator;

/**
 * The properties of a run's next step that determine whether the step may execute now.
 *
 * @param interruptible whether Convoy can safely stop polling the step midway
 * @param started whether the step has already started
 * @param p90Duration the 90th percentile of the step's duration
 * @param rollback whether the step belongs to a rollback, which never waits for a maintenance window
 * @param beginsCutover whether the cutover begins with this step, which has never been attempted. Only that step waits
 *     for an agreed date, because a cutover that has begun may have stopped clients.
 * @param isCopyStep whether a copy window allows the step
 */
public record NextStep(
        boolean interruptible,
        boolean started,
        Duration p90Duration,
        boolean rollback,
        boolean beginsCutover,
        boolean isCopyStep) {

    /** Describes a step that needs a window for all work, and with which no cutover begins. */
    public NextStep(boolean interruptible, boolean started, Duration p90Duration, boolean rollback) {
        this(interruptible, started, p90Duration, rollback, false, false);
    }

    /**
     * Describes the step of a real run.
     *
     * @param p90 gives the 90th percentile of an expected duration
     */
    public static NextStep of(UpcomingStep upcoming, boolean beginsCutover, UnaryOperator<Duration> p90) {
        NextStep step = new NextStep(
                upcoming.planned().apply().canBeInterrupted(),
                upcoming.begun(),
                upcoming.longest(),
                upcoming.isWayBack(),
                beginsCutover,
                CopySteps.includes(upcoming.planned()));
        return upcoming.downtime()
                .map(downtime -> step.inDowntime(upcoming.areClientsDown(), p90.apply(downtime.expected())))
                .orElse(step);
    }

    /**
     * Returns this step as part of a client downtime, which is admitted like one step that cannot be interrupted.
     *
     * @param isUnderWay whether the clients have been asked to stop
     * @param downtimeP90 the 90th percentile of the duration of all the downtime's steps
     */
    public NextStep inDowntime(boolean isUnderWay, Duration downtimeP90) {
        return new NextStep(false, isUnderWay, downtimeP90, rollback, beginsCutover, false);
    }
}
