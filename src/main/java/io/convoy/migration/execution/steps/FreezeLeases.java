package io.convoy.migration.execution.steps;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.lease.LeaseKind;
import io.convoy.migration.execution.lease.LeaseKind.Held;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.schema.freeze.FreezeProgress;
import io.convoy.migration.schema.freeze.FreezeReconciler;
import io.convoy.migration.schema.freeze.OperatorFreezes;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.permits.SchemaFreeze;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quartz.Job;

/**
 * Registers schema freezes (during which Cassandra refuses to drop or truncate tables) with the background job that
 * maintains temporary settings, which are called leases. That job enforces or releases a freeze even if an operator
 * skipped its step or abandoned its run.
 */
@Singleton
class FreezeLeases implements LeaseKind<SchemaFreeze> {

    private final SchemaFreezes freezes;
    private final FreezeReconciler reconciler;
    private final IdleRunGaps idleRunGaps;

    FreezeLeases(SchemaFreezes freezes, FreezeReconciler reconciler, IdleRunGaps idleRunGaps) {
        this.idleRunGaps = idleRunGaps;
        this.freezes = freezes;
        this.reconciler = reconciler;
    }

    @Override
    public Job job() {
        return Job.FREEZES;
    }

    @Override
    public List<ClusterName> listClusters() {
        return freezes.listActive().stream().map(SchemaFreeze::cluster).toList();
    }

    @Override
    public List<Held<SchemaFreeze>> read(ClusterName cluster) {
        return freezes
                .find(cluster)
                .map(freeze -> new Held<>(Optional.of(freeze.run()), "the schema freeze", freeze))
                .stream()
                .toList();
    }

    @Override
    public boolean isNeededAt(Position position) {
        return SchemaWindows.mayHoldFreeze(position) || SchemaWindows.isReturningToFreeze(position);
    }

    @Override
    public void apply(Cluster cluster, SchemaFreeze freeze, Optional<Position> position) {
        reconciler.maintain(
                cluster, freeze, position.filter(SchemaWindows::reliesOnFreeze).isPresent());
        position.ifPresent(current -> releaseIfUnused(cluster, freeze, current));
    }

    @Override
    public void releaseIfUnused(Cluster cluster, SchemaFreeze freeze, Position position) {
        if (!SchemaWindows.isReturningToFreeze(position)) {
            idleRunGaps.releaseIfIdle(cluster, freeze.run(), position);
        } else if (!freezes.readStreamActivity(cluster).mayStream()) {
            reconciler.releaseAbandoned(cluster, freeze);
        }
    }

    @Override
    public Optional<String> restore(Cluster cluster, SchemaFreeze freeze, BooleanSupplier isStillAbandoned) {
        FreezeProgress progress = reconciler.releaseAbandoned(cluster, freeze);
        return progress.isComplete() ? Optional.empty() : Optional.of(progress.describe());
    }

    /**
     * Registers the schema freezes that operators set by hand, outside any run, with the background job that maintains
     * freezes.
     */
    @Produces
    @Singleton
    static LeaseKind<ClusterName> operatorFreezes(OperatorFreezes freezes) {
        return new WithoutRun(
                Job.FREEZES, "an operator's schema freeze", freezes::listClusters, freezes::reconcileIfIdle);
    }

    /**
     * Registers the nodes that were unreachable when a freeze ended, and whose original guardrail values must still be
     * restored.
     */
    @Produces
    @Singleton
    static LeaseKind<ClusterName> leftovers(FreezeReconciler reconciler) {
        return new WithoutRun(
                Job.FREEZE_LEFTOVERS,
                "the guardrails of unreachable nodes",
                reconciler::listClustersWithLeftovers,
                reconciler::restoreLeftoverNodes);
    }

    /**
     * Represents Cassandra guardrail changes that belong to no run: an operator's schema freeze, or guardrails left on
     * nodes that were unreachable when a freeze ended.
     *
     * @param reconciliation decides, under the cluster's lock, whether to enforce the guardrails or to restore their
     *     original values
     */
    private record WithoutRun(
            Job job, String description, Supplier<List<ClusterName>> clusters, Consumer<Cluster> reconciliation)
            implements LeaseKind<ClusterName> {

        @Override
        public List<ClusterName> listClusters() {
            return clusters.get();
        }

        @Override
        public List<Held<ClusterName>> read(ClusterName cluster) {
            return List.of(new Held<>(Optional.empty(), description, cluster));
        }

        @Override
        public void apply(Cluster cluster, ClusterName name, Optional<Position> position) {
            reconciliation.accept(cluster);
        }

        @Override
        public Optional<String> restore(Cluster cluster, ClusterName name, BooleanSupplier isStillAbandoned) {
            throw new IllegalStateException("A lease without a run is never abandoned");
        }
    }
}
