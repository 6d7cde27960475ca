package io.convoy.program.decide;

import java.time.Duration;

/**
 * The properties of a run's next step that determine whether the step may execute now.
 *
 * @param interruptible whether Convoy can safely stop polling the step midway
 * @param started whether the step has already started
 * @param p90Duration the 90th percentile of the step's duration
 * @param rollback whether the step belongs to a rollback, which never waits for a maintenance window
 */
public record NextStep(boolean interruptible, boolean started, Duration p90Duration, boolean rollback) {}
