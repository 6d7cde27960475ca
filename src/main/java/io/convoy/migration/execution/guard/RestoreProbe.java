package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;

/** Compares a restored run with its cluster in ways that the periodic checks for drift do not. */
public interface RestoreProbe {

    /** Lists the signs that the move has gone beyond the position. Throws an exception if the cluster cannot be read. */
    List<Difference> findLaterProgress(Position position, StepContext context);
}
