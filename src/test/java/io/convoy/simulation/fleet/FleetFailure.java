package io.convoy.simulation.fleet;

import com.google.common.base.Throwables;
import io.convoy.simulation.Trace;
import io.convoy.simulation.search.Violation;
import java.util.List;

/**
 * A cluster whose plan or move has failed.
 *
 * @param replay the value of {@code --only} that repeats the move alone
 */
record FleetFailure(String replay, Throwable cause, List<Trace.Line> trace) {

    boolean isStuck() {
        return cause instanceof Violation violation && violation.symptom.endsWith("/" + FleetMove.STUCK);
    }

    @Override
    public String toString() {
        return "FAILED --only " + replay + "\n  "
                + (cause instanceof Violation ? cause.getMessage() : Throwables.getStackTraceAsString(cause));
    }
}
