package io.convoy.migration.execution.lease;

import static io.quarkus.scheduler.Scheduled.ConcurrentExecution.SKIP;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.IdleMode;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.lease.LeaseKind.Job;
import io.quarkus.arc.All;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks every few seconds whether the settings that runs have changed temporarily (leases) must be applied again or
 * restored.
 */
@ApplicationScoped
class LeaseMonitor {

    private record Task(Job job, ClusterName cluster) {
        @Override
        public String toString() {
            return cluster + " (" + job + ")";
        }
    }

    private final List<LeaseKind<?>> kinds;
    private final LeaseReconciler reconciler;
    private final InventoryStore inventory;
    private final KeyedTasks<Task> tasks;

    LeaseMonitor(
            @All List<LeaseKind<?>> kinds,
            LeaseReconciler reconciler,
            InventoryStore inventory,
            KeyedTasksFactory tasksFactory) {
        this.kinds = kinds;
        this.reconciler = reconciler;
        this.inventory = inventory;
        this.tasks = tasksFactory.create("Checking the leases of");
    }

    /** Checks the schema freezes, during which Cassandra refuses to drop or truncate tables. */
    @Scheduled(identity = "freezes", every = "{convoy.hooks.monitor-every:3s}", concurrentExecution = SKIP)
    void checkFreezes() {
        check(Job.FREEZES);
    }

    /**
     * Checks the nodes that were unreachable when their schema freeze ended, and whose guardrail settings therefore
     * still have to be restored.
     */
    @Scheduled(
            identity = "freeze-leftovers",
            every = "{convoy.hooks.leftovers-every:10s}",
            concurrentExecution = SKIP,
            skipExecutionIf = IdleMode.class)
    void checkFreezeLeftovers() {
        check(Job.FREEZE_LEFTOVERS);
    }

    @Scheduled(
            identity = "kafka-throttles",
            every = "{convoy.kafka.monitor-every:5s}",
            concurrentExecution = SKIP,
            skipExecutionIf = IdleMode.class)
    void checkKafkaThrottles() {
        check(Job.KAFKA_THROTTLES);
    }

    @Scheduled(
            identity = "cassandra-leases",
            every = "{convoy.cassandra.leases-every:10s}",
            concurrentExecution = SKIP,
            skipExecutionIf = IdleMode.class)
    void checkCassandraSettings() {
        check(Job.CASSANDRA_SETTINGS);
    }

    /** Checks the Kubernetes operators that a run has scaled to zero replicas. */
    @Scheduled(
            identity = "paused-operators",
            every = "{convoy.kubernetes.monitor-every:10s}",
            concurrentExecution = SKIP,
            skipExecutionIf = IdleMode.class)
    void checkPausedOperators() {
        check(Job.PAUSED_OPERATORS);
    }

    /**
     * Starts a check of the leases (temporarily changed settings) for which this job is responsible. All leases of one
     * cluster are checked in a single task, because they may need the same lock.
     */
    private void check(Job job) {
        Map<ClusterName, List<LeaseKind<?>>> kindsByCluster = new LinkedHashMap<>();
        kinds.stream().filter(kind -> kind.job() == job).forEach(kind -> kind.listClusters()
                .forEach(name -> kindsByCluster
                        .computeIfAbsent(name, unused -> new ArrayList<>())
                        .add(kind)));
        kindsByCluster.forEach(
                (name, leaseKinds) -> tasks.submitIfIdle(new Task(job, name), () -> checkCluster(name, leaseKinds)));
    }

    private void checkCluster(ClusterName name, List<LeaseKind<?>> leaseKinds) {
        Optional<Cluster> found = inventory.find(name);
        LeaseReconciler.forEachIsolated(
                leaseKinds,
                kind -> found.ifPresentOrElse(
                        cluster -> reconciler.reconcile(kind, cluster),
                        () -> reconciler.reportMissingCluster(kind, name)));
    }
}
