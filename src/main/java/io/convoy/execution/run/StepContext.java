package io.convoy.execution.run;

import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.notes.RunNotes;
import io.convoy.inventory.model.Cluster;
import java.time.Instant;
import java.util.Optional;

/**
 * The input of each call to a step handler.
 *
 * @param direction whether the step is being executed or undone
 * @param attempt the one-based attempt number, which increases after each failure
 * @param now the time of this call
 * @param attemptStarted when this attempt started
 * @param confirmation the operator's comment, if an operator has confirmed the step
 * @param notes the data that the run stores across its steps
 */
public record StepContext(
        RunId run,
        StepId step,
        RunState.Direction direction,
        Cluster cluster,
        int attempt,
        Instant now,
        Instant attemptStarted,
        Optional<String> confirmation,
        RunNotes notes) {}
