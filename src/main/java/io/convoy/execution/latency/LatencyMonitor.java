package io.convoy.execution.latency;

import io.convoy.base.RunId;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.database.KeyedTasks;
import io.convoy.execution.run.ClientLatency;
import io.convoy.execution.run.LatencyProbe;
import io.convoy.execution.run.Run;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.arc.All;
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
 * Samples the client latency of each cluster with an active run once a minute, or less often if more than 48 runs are
 * active.
 */
@ApplicationScoped
class LatencyMonitor {

    private static final Logger LOG = Logger.getLogger(LatencyMonitor.class);
    private static final Duration WHOLE = Duration.ofDays(1);

    /** Sampling shares its threads with HTTP requests, and an unresponsive cluster blocks a thread for a long time. */
    private static final int AT_ONCE = 8;

    private final LatencyTurns turns = new LatencyTurns();
    private final List<LatencyProbe> probes;
    private final Latencies latencies;
    private final InventoryStore inventory;
    private final KeyedTasks<RunId> tasks;
    private final Clock clock;

    LatencyMonitor(
            @All List<LatencyProbe> probes,
            Latencies latencies,
            InventoryStore inventory,
            KeyedTasksFactory background,
            Clock clock) {
        this.probes = probes;
        this.latencies = latencies;
        this.inventory = inventory;
        this.tasks = background.create("Sampling the client latency of run");
        this.clock = clock;
    }

    @Scheduled(identity = "client-latencies", every = "10s", concurrentExecution = ConcurrentExecution.SKIP)
    void begin() {
        Instant minute = clock.instant().truncatedTo(ChronoUnit.MINUTES);
        Map<RunId, Run> due = latencies.due(minute).stream().collect(Collectors.toMap(Run::id, run -> run));
        turns.next(due.keySet(), minute, AT_ONCE - tasks.runningKeys().size())
                .forEach(run -> tasks.submitIfIdle(run, () -> sample(Objects.requireNonNull(due.get(run)), minute)));
    }

    private void sample(Run run, Instant minute) {
        inventory
                .find(run.cluster())
                .flatMap(this::ask)
                .ifPresent(latency -> latencies.keep(run.id(), minute, latency));
    }

    private Optional<ClientLatency> ask(Cluster cluster) {
        try {
            return probes.stream()
                    .filter(probe -> probe.probes(cluster))
                    .findFirst()
                    .flatMap(probe -> probe.latency(cluster));
        } catch (RuntimeException e) {
            LOG.debugf(e, "Convoy cannot read the client latency of cluster %s", cluster.name());
            return Optional.empty();
        }
    }

    @Scheduled(identity = "old-latencies", every = "1h", concurrentExecution = ConcurrentExecution.SKIP)
    void thin() {
        latencies.thin(clock.instant().minus(WHOLE));
    }
}
