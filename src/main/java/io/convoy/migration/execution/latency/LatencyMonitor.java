package io.convoy.migration.execution.latency;

import io.convoy.common.base.RunId;
import io.convoy.common.database.IdleMode;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.run.ClientLatency;
import io.convoy.migration.execution.run.LatencyProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.RunPlanSource;
import io.quarkus.arc.All;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Samples the client latency of each cluster that is being migrated once a minute. It samples less often if more than
 * 48 migrations (runs) are active, because it starts at most eight samples every ten seconds.
 */
@ApplicationScoped
class LatencyMonitor {

    private static final Logger LOG = Logger.getLogger(LatencyMonitor.class);
    private static final Duration FULL_RESOLUTION_RETENTION = Duration.ofDays(1);

    /**
     * The maximum number of concurrent samples. Sampling shares its threads with HTTP requests, and an unresponsive
     * cluster blocks a thread for a long time.
     */
    private static final int MAX_CONCURRENT_SAMPLES = 8;

    private final LatencySampleRotation rotation = new LatencySampleRotation();
    private final List<LatencyProbe> probes;
    private final LatencyStore latencyStore;
    private final InventoryStore inventory;
    private final RunPlanSource plans;
    private final KeyedTasks<RunId> tasks;
    private final Clock clock;

    LatencyMonitor(
            @All List<LatencyProbe> probes,
            LatencyStore latencyStore,
            InventoryStore inventory,
            RunPlanSource plans,
            KeyedTasksFactory tasksFactory,
            Clock clock) {
        this.probes = probes;
        this.latencyStore = latencyStore;
        this.inventory = inventory;
        this.plans = plans;
        this.tasks = tasksFactory.create("Sampling the client latency of run");
        this.clock = clock;
    }

    @Scheduled(
            identity = "client-latencies",
            every = "10s",
            concurrentExecution = ConcurrentExecution.SKIP,
            skipExecutionIf = IdleMode.class)
    void startDueSamples() {
        Instant minute = clock.instant().truncatedTo(ChronoUnit.MINUTES);
        Map<RunId, Run> dueRuns =
                latencyStore.listRunsWithoutSample(minute).stream().collect(Collectors.toMap(Run::id, run -> run));
        rotation.selectNext(
                        dueRuns.keySet(),
                        minute,
                        MAX_CONCURRENT_SAMPLES - tasks.runningKeys().size())
                .forEach(run ->
                        tasks.submitIfIdle(run, () -> sampleRun(Objects.requireNonNull(dueRuns.get(run)), minute)));
    }

    private void sampleRun(Run run, Instant minute) {
        inventory
                .find(run.cluster())
                .flatMap(cluster -> readLatency(cluster, run))
                .ifPresent(latency -> latencyStore.saveSample(run.id(), minute, latency));
    }

    private Optional<ClientLatency> readLatency(Cluster cluster, Run run) {
        try {
            return probes.stream()
                    .filter(probe -> probe.supportsCluster(cluster))
                    .findFirst()
                    .flatMap(probe -> QuarkusTransaction.requiringNew()
                            .call(() -> plans.findReadablePlan(run))
                            .map(plan -> probe.readLatency(cluster, Position.of(run, plan)))
                            .orElseGet(() -> probe.readLatency(cluster)));
        } catch (RuntimeException e) {
            LOG.debugf(e, "Convoy cannot read the client latency of cluster %s", cluster.name());
            return Optional.empty();
        }
    }

    @Scheduled(identity = "old-latencies", every = "1h", concurrentExecution = ConcurrentExecution.SKIP)
    void downsampleOldSamples() {
        latencyStore.downsample(clock.instant().minus(FULL_RESOLUTION_RETENTION));
    }
}
