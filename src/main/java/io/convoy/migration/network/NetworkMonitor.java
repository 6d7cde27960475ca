package io.convoy.migration.network;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.database.IdleMode;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.LostServers;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.GeneralStep;
import io.quarkus.arc.All;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Checks the connectivity of each moving cluster. It works beside the run, whose own polls hang or have stopped when the
 * network fails. A plan without network flows, which is a rehearsal or from an earlier release, is not checked.
 */
@ApplicationScoped
class NetworkMonitor {

    private static final Logger LOG = Logger.getLogger(NetworkMonitor.class);

    private final List<ConnectivityProbe> probes;
    private final RunStore runs;
    private final RunPlanSource plans;
    private final NoteStore noteStore;
    private final InventoryStore inventory;
    private final KeyedTasks<RunId> tasks;
    private final Clock clock;
    private final Map<ClusterName, Class<?>> reportedFailures = new ConcurrentHashMap<>();

    NetworkMonitor(
            @All List<ConnectivityProbe> probes,
            RunStore runs,
            RunPlanSource plans,
            NoteStore noteStore,
            InventoryStore inventory,
            KeyedTasksFactory tasksFactory,
            Clock clock) {
        this.probes = probes;
        this.runs = runs;
        this.plans = plans;
        this.noteStore = noteStore;
        this.inventory = inventory;
        this.tasks = tasksFactory.create("Checking the network of run");
        this.clock = clock;
    }

    @Scheduled(
            identity = "network-checks",
            every = "{convoy.network.check-every:10s}",
            concurrentExecution = ConcurrentExecution.SKIP,
            skipExecutionIf = IdleMode.class)
    void startChecks() {
        Map<RunId, Position> positions = new HashMap<>();
        QuarkusTransaction.requiringNew().run(() -> runs.listActiveRuns().forEach(run -> plans.findReadablePlan(run)
                .ifPresent(plan -> positions.put(run.id(), Position.of(run, plan)))));
        positions.forEach((run, position) -> GeneralStep.JoinNetworks.findIn(position.plan())
                .ifPresent(network -> tasks.submitIfIdle(run, () -> checkRun(run, position, network))));
    }

    private void checkRun(RunId run, Position position, GeneralStep.JoinNetworks network) {
        inventory
                .find(position.plan().cluster())
                .flatMap(cluster -> tryObserve(cluster, position, network))
                .ifPresent(connectivity -> QuarkusTransaction.requiringNew()
                        .run(() -> storeResult(run, position.plan().cluster(), connectivity)));
    }

    private Optional<Connectivity> tryObserve(Cluster cluster, Position position, GeneralStep.JoinNetworks network) {
        try {
            return probes.stream()
                    .filter(probe -> probe.supports(cluster))
                    .findFirst()
                    .map(probe -> probe.observe(cluster, position, network));
        } catch (RuntimeException e) {
            boolean isRepeated = e.getClass().equals(reportedFailures.put(cluster.name(), e.getClass()));
            LOG.logf(
                    isRepeated ? Logger.Level.DEBUG : Logger.Level.WARN,
                    e,
                    "The network of %s could not be checked; the last result stays",
                    cluster.name());
            return Optional.empty();
        }
    }

    private void storeResult(RunId run, ClusterName cluster, Connectivity observed) {
        // The evidence of a run must not change after its end.
        if (!runs.lockIfActive(run)) {
            return;
        }
        JsonNotes notes = noteStore.open(run);
        Connectivity connectivity = new Connectivity(
                observed.servers().stream()
                        .filter(server ->
                                !LostNode.isLostAddress(notes, server.host().address()))
                        .toList(),
                observed.brokenLinks(),
                observed.symptoms(),
                observed.isComplete());
        NetworkStatus.recordCheck(
                notes,
                new NetworkDiagnosis(cluster, connectivity).findFaults(),
                connectivity.isComplete(),
                clock.instant());
        if (!LostNode.listIn(notes).isEmpty()) {
            notes.put(
                    LostServers.KEY,
                    new LostServers(observed.servers().stream()
                            .filter(server -> !connectivity.servers().contains(server))
                            .map(server -> server.host().name())
                            .toList()));
        }
        noteStore.save(run, notes);
    }
}
