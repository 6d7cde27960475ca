package io.convoy.migration.execution.steps;

import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.StreamGate;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives the repair after a move its {@link StreamGate}. */
public interface AftercareStreams {

    /**
     * One poll of the repair.
     *
     * @param run the run that has moved the cluster
     * @param mayStart false if the poll only collects results, and so does not ask the gate for a start
     */
    record Poll(Cluster cluster, RunId run, Duration longestFreeze, Instant now, boolean mayStart) {}

    /** Runs the poll's work. After the repair's last result, permits are granted at once. */
    <T> T supervise(Poll poll, Function<StreamGate, T> work, Predicate<T> isLast);
}
