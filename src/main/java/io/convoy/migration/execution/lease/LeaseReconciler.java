package io.convoy.migration.execution.lease;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.lease.LeaseHolders.Holder;
import io.convoy.migration.execution.lease.LeaseKind.Held;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/**
 * Maintains a cluster's leases: the settings, such as throttles, that runs have changed temporarily. It applies the
 * temporary value again while it is needed, and restores the original value once the lease is abandoned. A lease is
 * abandoned when its run
 *
 * <ul>
 * <li>is unknown or has ended in any way;
 * <li>is past the step that ends the lease (this is never assumed if the run's plan cannot be read); or
 * <li>is paused, needs attention or is otherwise held up, and the lease is not needed meanwhile.
 * </ul>
 *
 * <p>A lease that cannot be restored stays stored and is retried. The reason is logged once, and again when it changes.
 */
@Singleton
public class LeaseReconciler {

    private static final Logger LOG = Logger.getLogger(LeaseReconciler.class);

    /** The kind of lease and the cluster for which problems have been logged, so that they are not logged again. */
    private record Subject(LeaseKind<?> kind, ClusterName cluster) {}

    private final LeaseHolders holders;
    private final Map<Subject, List<String>> loggedProblems = new ConcurrentHashMap<>();

    public LeaseReconciler(LeaseHolders holders) {
        this.holders = holders;
    }

    public <T> void reconcile(LeaseKind<T> kind, Cluster cluster) {
        List<String> problems = new ArrayList<>();
        forEachIsolated(kind.read(cluster.name()), lease -> reconcile(kind, cluster, lease)
                .ifPresent(problems::add));
        logOnce(new Subject(kind, cluster.name()), Logger.Level.WARN, problems);
    }

    private <T> Optional<String> reconcile(LeaseKind<T> kind, Cluster cluster, Held<T> lease) {
        Optional<Holder> holder = lease.run().flatMap(holders::find);
        if (!isAbandoned(kind, cluster, lease, holder)) {
            // Do not set the temporary value on the cluster again if a restore of Convoy's database stopped the run.
            // The record may be outdated, because the migration may have finished after the backup was taken.
            Optional<Position> position = holder.flatMap(Holder::position);
            if (holder.filter(Holder::awaitsComparison).isPresent()) {
                position.ifPresent(recorded -> kind.releaseIfUnused(cluster, lease.stored(), recorded));
            } else {
                kind.apply(cluster, lease.stored(), position);
            }
            return Optional.empty();
        }
        String subject = lease.description() + " of cluster " + cluster.name()
                + lease.run().map(run -> ", left behind by run " + run).orElse("");
        Optional<String> problem = kind.restore(
                cluster,
                lease.stored(),
                () -> isAbandoned(kind, cluster, lease, lease.run().flatMap(holders::find)));
        if (problem.isEmpty()) {
            LOG.infof("Ended the lease on %s", subject);
        }
        return problem.map(reason -> "Cannot yet end the lease on " + subject + ": " + reason);
    }

    private static <T> boolean isAbandoned(LeaseKind<T> kind, Cluster cluster, Held<T> lease, Optional<Holder> holder) {
        if (holder.isEmpty()) {
            return lease.run().isPresent();
        }
        RunState state = holder.get().state();
        return state.isFinal()
                || !holder.get().position().map(kind::isNeededAt).orElse(true)
                || (holder.get().isHeldUp()
                        && !holder.get()
                                .position()
                                .map(position -> kind.isNeededWhileHeldUp(lease.stored(), position))
                                .orElse(true))
                || ((!state.isDriven() || holder.get().awaitsComparison()) && !kind.isNeededWhileIdle(cluster));
    }

    void reportMissingCluster(LeaseKind<?> kind, ClusterName cluster) {
        logOnce(
                new Subject(kind, cluster),
                Logger.Level.ERROR,
                kind.read(cluster).stream()
                        .map(lease -> "Cluster " + cluster
                                + " was removed from the inventory, but Convoy still has a lease on "
                                + lease.description()
                                + ". Import the cluster again so that Convoy can restore the original value")
                        .toList());
    }

    private void logOnce(Subject subject, Logger.Level level, List<String> problems) {
        List<String> logged =
                problems.isEmpty() ? loggedProblems.remove(subject) : loggedProblems.put(subject, problems);
        problems.stream()
                .filter(problem -> logged == null || !logged.contains(problem))
                .forEach(problem -> LOG.log(level, problem));
    }

    /** Acts on every item even if some fail, and then throws the first failure. */
    static <T> void forEachIsolated(List<T> items, Consumer<T> action) {
        List<RuntimeException> failures = new ArrayList<>();
        for (T item : items) {
            try {
                action.accept(item);
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.get(0);
        }
    }
}
