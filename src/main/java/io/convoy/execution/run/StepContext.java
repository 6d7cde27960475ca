package io.convoy.execution.run;

import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.notes.RunNotes;
import io.convoy.inventory.model.Cluster;
import java.time.Instant;
import java.util.Optional;

/**
 * What a handler is told each time it is called.
 *
 * @param direction whether the step is taken, or its undo
 * @param attempt one-based; a new one after each failure
 * @param now the time of this call
 * @param attemptStarted when this attempt was begun
 * @param confirmation the comment with which somebody answered this step's gate
 * @param notes what the run keeps across its steps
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
