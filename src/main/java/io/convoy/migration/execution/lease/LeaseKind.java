package io.convoy.migration.execution.lease;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Position;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One kind of lease: a cluster setting that Convoy changes temporarily, such as a throttle. An implementation stores
 * the original value before it changes the setting, and deletes that record only after it has restored the value.
 * {@link LeaseReconciler} decides when to restore it. Every method must be safe to repeat.
 *
 * @param <T> the stored record of one lease
 */
public interface LeaseKind<T> {

    /**
     * The recurring jobs that re-apply or restore temporarily changed settings. Each job has its own configurable
     * interval. {@code FREEZES} covers schema freezes, during which Cassandra refuses to drop tables, and {@code
     * FREEZE_LEFTOVERS} the nodes that were unreachable when a freeze ended. {@code PAUSED_OPERATORS} covers Kubernetes
     * operators that Convoy has scaled to zero replicas.
     */
    enum Job {
        FREEZES,
        FREEZE_LEFTOVERS,
        KAFKA_THROTTLES,
        CASSANDRA_SETTINGS,
        PAUSED_OPERATORS
    }

    /**
     * A stored lease, that is, a setting that is currently changed and must be restored later.
     *
     * @param run the run that holds the lease; if it is empty, {@code restore} is never called, and {@link #apply} must
     *     end the lease itself
     * @param description the name of the setting in log messages, such as {@code the schema freeze}
     */
    record Held<T>(Optional<RunId> run, String description, T stored) {}

    Job job();

    /** Lists the clusters that have a stored lease of this kind. */
    List<ClusterName> listClusters();

    List<Held<T>> read(ClusterName cluster);

    /**
     * Returns whether a run at this step still needs the temporary setting, because it has not passed the step that
     * restores it.
     */
    default boolean isNeededAt(Position position) {
        return true;
    }

    /** Returns whether the temporary setting must stay in place while its run is paused or needs attention. */
    default boolean isNeededWhileIdle(Cluster cluster) {
        return true;
    }

    /** Returns whether this lease must outlast a hold, a closed window, a pause or a wait for a person. */
    default boolean isNeededWhileHeldUp(T stored, Position position) {
        return true;
    }

    /**
     * Applies the lease's temporary value again where it was lost, for example on a restarted node. The default does
     * nothing, which suffices if a step handler reapplies the value itself.
     */
    default void apply(Cluster cluster, T stored, Optional<Position> position) {}

    /**
     * Is called instead of {@link #apply} while a restored run awaits its comparison with the cluster. It may end the lease
     * early, but must not set the temporary value.
     */
    default void releaseIfUnused(Cluster cluster, T stored, Position position) {}

    /**
     * Restores the setting's original value and deletes the stored record.
     *
     * @param isStillAbandoned returns whether it is still true that no run needs the temporary value; an implementation
     *     that takes a lock calls it once it holds the lock
     * @return why the value could not be restored yet, or empty if it has been restored
     */
    Optional<String> restore(Cluster cluster, T stored, BooleanSupplier isStillAbandoned);
}
