package io.convoy.execution.lease;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.execution.run.Position;
import io.convoy.inventory.model.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One kind of setting that Convoy changes temporarily. A kind stores the original value before it changes the setting, and deletes
 * that record only after it has restored the value. {@link LeaseReconciler} decides when; every method must be safe to repeat.
 *
 * @param <T> the stored record of one lease
 */
public interface LeaseKind<T> {

    /** The recurring job that checks a kind. Each has its own interval setting. */
    enum Job {
        FREEZES,
        FREEZE_LEFTOVERS,
        KAFKA_THROTTLES,
        CASSANDRA_SETTINGS,
        PAUSED_OPERATORS
    }

    /**
     * A stored lease.
     *
     * @param run the run that holds the lease; a lease without one is never abandoned, and {@link #apply} must end it
     * @param description what is leased, for the log: {@code the schema freeze}
     */
    record Held<T>(Optional<RunId> run, String description, T stored) {}

    Job job();

    List<ClusterName> listClusters();

    List<Held<T>> read(ClusterName cluster);

    /**
     * Returns whether a run at this position still needs the lease, because it has not passed the step that ends it.
     */
    default boolean isNeededAt(Position position) {
        return true;
    }

    /** Returns whether the lease is needed although its run is paused or needs attention. */
    default boolean isNeededWhileIdle(Cluster cluster) {
        return true;
    }

    /**
     * Applies the leased value again where it was lost, for example on a restarted node. A kind whose step handler does
     * that itself need not override this method.
     */
    default void apply(Cluster cluster, T stored, Optional<Position> position) {}

    /**
     * Restores the original value and ends the lease.
     *
     * @param isStillAbandoned repeats the decision, for a kind that takes a lock first
     * @return why the lease remains, or empty if it has ended
     */
    Optional<String> restore(Cluster cluster, T stored, BooleanSupplier isStillAbandoned);
}
