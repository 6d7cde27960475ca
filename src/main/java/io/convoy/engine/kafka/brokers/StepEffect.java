package io.convoy.engine.kafka.brokers;

import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.RunState;
import java.util.List;

/**
 * What one step does to the cluster, and how the cluster shows it. A run believes that the effect is absent before the step and
 * present after it. A sign of the opposite comes from a step or a rollback that the run has no record of.
 *
 * @param step the index of the step that has the effect
 * @param lastStep the index of the last step at which the effect must still be present
 */
record StepEffect(int step, int lastStep, Signs ofPresence, Signs ofAbsence) {

    /** Reads the cluster. What proves neither presence nor absence, such as a reboot, is no sign. */
    interface Signs {
        Signs NONE = List::of;

        List<Difference> read();
    }

    /** The current step may be partly done, and a rollback can repeat an undo, so neither is contradicted. */
    List<Difference> findContradictions(int currentStep, RunState.Direction direction) {
        if (currentStep < step) {
            return ofPresence.read();
        }
        return direction == RunState.Direction.FORWARD && step < currentStep && currentStep <= lastStep
                ? ofAbsence.read()
                : List.of();
    }
}
