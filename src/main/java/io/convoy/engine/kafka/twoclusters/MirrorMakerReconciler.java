package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.MirrorConnector;
import io.convoy.engine.kafka.connection.MirrorFailure;
import io.convoy.engine.kafka.connection.MirrorStateReader;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.twoclusters.MirrorFailureAnalyzer.Diagnosis;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps MirrorMaker running while a step depends on it. A dead worker is started again with its original settings, and
 * a worker with a failed connector or task is stopped so that it gets restarted, unless it would fail in the same way.
 *
 * <p>Workers are started and stopped through the cluster's {@code Provisioner}, which either acts itself or returns an
 * instruction for the operator. A {@code NodeOrder} specifies one worker, and {@code provide} starts that worker unless
 * it is running.
 */
@Singleton
public class MirrorMakerReconciler {

    /** The minimum time between restarts. A restarted worker needs a while to report that it is running. */
    private static final Duration BACKOFF = Duration.ofMinutes(2);

    private final Function<Cluster, Provisioner> provisionerOf;
    private final BiFunction<Cluster, Instant, Optional<Diagnosis>> failureReader;
    private final BiFunction<Cluster, String, Optional<String>> settingReader;
    private final BiConsumer<Cluster, Map<String, String>> connectorUpdater;
    private final Duration backoff;

    /**
     * The factor by which the time between restarts is multiplied if the reported failure is older than the last
     * restart. With many topics MirrorMaker starts slowly, and the old failure stays in its status topic until it has
     * started.
     */
    private static final int STALE_FAILURE_BACKOFF_FACTOR = 5;

    /**
     * The last MirrorMaker restart for each cluster, kept in memory only. At worst, a Convoy instance that takes over
     * the run restarts MirrorMaker once more.
     */
    private final Map<ClusterName, LastRestart> lastRestarts = new ConcurrentHashMap<>();

    /**
     * The time of the last MirrorMaker restart.
     *
     * @param stops the last answer to the request to stop each failed worker, by the worker's name; it may contain an
     *     instruction for the operator
     */
    private record LastRestart(Instant at, Map<String, ProvisionState> stops) {

        static final LastRestart NONE = new LastRestart(Instant.EPOCH, Map.of());

        boolean isStopping(NodeOrder worker) {
            return stops.get(worker.node()) instanceof ProvisionState.Underway;
        }
    }

    /**
     * The reason why MirrorMaker is not copying everything.
     *
     * @param instructions the actions that the operator has to take; empty if Convoy restarts the workers automatically
     */
    record MirrorProblem(KafkaCode code, String detail, List<String> instructions) {

        static MirrorProblem of(KafkaCode code, String detail, Collection<ProvisionState> provisionStates) {
            return new MirrorProblem(
                    code,
                    detail,
                    provisionStates.stream()
                            .filter(ProvisionState.ActionRequired.class::isInstance)
                            .map(state -> ((ProvisionState.ActionRequired) state).instruction())
                            .toList());
        }

        /** Returns a waiting outcome with this progress, or a request to the operator if there are instructions. */
        Outcome toOutcome(Progress progress, Duration checkAgainAfter) {
            return instructions.isEmpty()
                    ? new Outcome.Waiting(progress, checkAgainAfter)
                            .addCondition(code.toCondition(detail)
                                    .withEffect(code == KafkaCode.MIRROR_RESTARTING ? Effect.WAIT : Effect.WARN))
                    : Outcome.NeedsOperator.of(selectOperatorCode(), progress.detail(), instructions, checkAgainAfter);
        }

        private KafkaCode selectOperatorCode() {
            return code == KafkaCode.MIRROR_REFUSED ? code : KafkaCode.MIRROR_WORKERS_AWAITED;
        }

        /** A gate has no time limit, so every problem but a planned restart asks for the operator. */
        Outcome toGateObstacle(Duration checkAgainAfter) {
            if (!instructions.isEmpty()) {
                return new Outcome.Blocked(
                        selectOperatorCode().toCondition(detail).withRemedy(String.join(" ", instructions)),
                        checkAgainAfter);
            }
            return code == KafkaCode.MIRROR_RESTARTING
                    ? Outcome.waiting(code, detail, checkAgainAfter)
                    : new Outcome.Blocked(code, detail, checkAgainAfter);
        }
    }

    @Inject
    public MirrorMakerReconciler(ProvisionerSelector provisioners, KafkaConnections connections) {
        this(
                provisioners::provisionerFor,
                new MirrorFailureAnalyzer(connections)::diagnose,
                (cluster, key) -> openState(cluster, connections).readConnectorSetting(key),
                (cluster, values) -> MirrorConnector.update(cluster, values, connections),
                BACKOFF);
    }

    MirrorMakerReconciler(
            Function<Cluster, Provisioner> provisionerOf,
            BiFunction<Cluster, Instant, Optional<Diagnosis>> failureReader,
            Duration backoff) {
        this(provisionerOf, failureReader, (cluster, key) -> Optional.empty(), (cluster, values) -> {}, backoff);
    }

    MirrorMakerReconciler(
            Function<Cluster, Provisioner> provisionerOf,
            BiFunction<Cluster, Instant, Optional<Diagnosis>> failureReader,
            BiFunction<Cluster, String, Optional<String>> settingReader,
            BiConsumer<Cluster, Map<String, String>> connectorUpdater,
            Duration backoff) {
        this.connectorUpdater = connectorUpdater;
        this.settingReader = settingReader;
        this.provisionerOf = provisionerOf;
        this.failureReader = failureReader;
        this.backoff = backoff;
    }

    /**
     * Restarts dead or failed workers. Returns a description of the problem with the operator's instructions; empty if
     * MirrorMaker is healthy.
     */
    public Optional<String> keepRunning(StepContext context) {
        return reconcile(context)
                .map(problem -> (problem.detail() + ". " + String.join(" ", problem.instructions())).strip());
    }

    /** Restarts dead or failed workers, and returns why a client gate must stay closed meanwhile. */
    public Optional<Outcome> keepRunningAtGate(StepContext context, Duration checkAgainAfter) {
        return reconcile(context).map(problem -> problem.toGateObstacle(checkAgainAfter));
    }

    /** Restarts dead or failed workers and returns the problem; empty if MirrorMaker is healthy. */
    Optional<MirrorProblem> reconcile(StepContext context) {
        List<NodeOrder> workers = listOrders(context);
        Optional<MirrorProblem> problem =
                update(workers, context).or(() -> reconcile(context.cluster(), workers, context.now()));
        Map<String, String> settings =
                new TreeMap<>(mirrorSettingsOf(context.cluster()).selectChangingSettings(workers.get(0)));
        settings.put(
                MirrorConnector.EXCLUDED_TOPICS,
                RepeatedCopies.load(context.notes()).toExclusionFilter());
        connectorUpdater.accept(context.cluster(), settings);
        return problem;
    }

    /** Restarts workers whose settings are out of date, and returns whether that is under way. */
    public boolean updateWorkers(StepContext context) {
        return update(listOrders(context), context).isPresent();
    }

    /** For a new cluster, Convoy 0.3.0 let the workers copy topic settings. Their files must change, because that can delete records. */
    private Optional<MirrorProblem> update(List<NodeOrder> workers, StepContext context) {
        Cluster cluster = context.cluster();
        return ExistingTarget.of(cluster).isPresent()
                ? Optional.empty()
                : new WorkerSettingUpdater(
                                provisionerOf.apply(cluster),
                                () -> settingReader.apply(cluster, MirrorSettings.SETTINGS_SYNC),
                                backoff)
                        .update(
                                workers,
                                MirrorSettings.SETTINGS_SYNC,
                                "so that it no longer copies topic settings",
                                context);
    }

    private static List<NodeOrder> listOrders(StepContext context) {
        MirrorSettings settings = mirrorSettingsOf(context.cluster());
        String prefix = settings.prefix();
        ProvisionNodes step = settings.startStep(OwnedTopics.load(context.notes()).listUserTopics().stream()
                .filter(topic -> topic.startsWith(prefix))
                .map(topic -> topic.substring(prefix.length()))
                .toList());
        return toOrders(context.cluster(), MirrorCodec.applyPlanned(step, context.notes()));
    }

    Optional<MirrorProblem> reconcile(Cluster cluster, Instant now) {
        return reconcile(cluster, toOrders(cluster, mirrorSettingsOf(cluster).startStep()), now);
    }

    private static List<NodeOrder> toOrders(Cluster cluster, ProvisionNodes step) {
        return step.nodes().stream()
                .map(node -> NodeOrder.of(cluster, step, node))
                .toList();
    }

    private Optional<MirrorProblem> reconcile(Cluster cluster, List<NodeOrder> workers, Instant now) {
        Provisioner provisioner = provisionerOf.apply(cluster);
        LastRestart lastRestart = lastRestarts.getOrDefault(cluster.name(), LastRestart.NONE);
        // A provisioner does one action for each call, so a worker that hangs in its shutdown needs further calls.
        Map<String, ProvisionState> unfinishedStops = stopWorkers(
                provisioner, workers.stream().filter(lastRestart::isStopping).toList());
        unfinishedStops.values().removeIf(state -> !(state instanceof ProvisionState.Underway));
        Map<String, ProvisionState> stoppedWorkers = new LinkedHashMap<>(unfinishedStops);
        workers.forEach(worker -> stoppedWorkers.computeIfAbsent(worker.node(), name -> provisioner.provide(worker)));
        stoppedWorkers.values().removeIf(ProvisionState.Present.class::isInstance);
        if (workers.stream().anyMatch(lastRestart::isStopping) || !stoppedWorkers.isEmpty()) {
            // A worker has stopped, so the operator must not be asked to stop it again. A failure during its shutdown
            // is an old one.
            lastRestarts.put(
                    cluster.name(),
                    new LastRestart(lastRestart.stops().isEmpty() ? lastRestart.at() : now, unfinishedStops));
        }
        if (stoppedWorkers.isEmpty()) {
            return failureReader.apply(cluster, now).map(diagnosis -> diagnosis
                    .remedy()
                    .map(remedy -> new MirrorProblem(
                            KafkaCode.MIRROR_REFUSED,
                            diagnosis.describe(),
                            List.of(remedy + " Convoy then restarts MirrorMaker.")))
                    .orElseGet(() ->
                            restartIfDue(diagnosis, cluster, findFailedWorkers(diagnosis.failure(), workers), now)));
        }
        String detail = stoppedWorkers.entrySet().stream()
                .map(worker -> "MirrorMaker " + worker.getKey() + " is not running" + describeRemedy(worker.getValue()))
                .collect(Collectors.joining(". "));
        return Optional.of(MirrorProblem.of(KafkaCode.MIRROR_UNHEALTHY, detail, stoppedWorkers.values()));
    }

    private static Map<String, ProvisionState> stopWorkers(Provisioner provisioner, List<NodeOrder> workers) {
        Map<String, ProvisionState> states = new LinkedHashMap<>();
        workers.forEach(worker -> states.put(worker.node(), provisioner.stop(worker)));
        return states;
    }

    private static String describeRemedy(ProvisionState state) {
        if (state instanceof ProvisionState.Underway underway) {
            return "; Convoy starts it again: " + underway.detail();
        }
        return " and needs attention: "
                + (state instanceof ProvisionState.Failed failed ? failed.reason() : "start it by hand");
    }

    /**
     * Returns the worker that reported the failure, or all workers if its reported address matches none in the
     * inventory.
     */
    private static List<NodeOrder> findFailedWorkers(MirrorFailure failure, List<NodeOrder> workers) {
        List<NodeOrder> matchingWorkers = workers.stream()
                .filter(worker -> worker.address()
                        .filter(address -> failure.worker().startsWith(address + ":"))
                        .isPresent())
                .toList();
        return matchingWorkers.isEmpty() ? workers : matchingWorkers;
    }

    private static MirrorStateReader openState(Cluster cluster, KafkaConnections connections) {
        TwoClusterMigration migration = toMigration(cluster);
        return connections
                .getTopicAdminForSide(cluster, migration.destination())
                .mirrorReader(migration.source());
    }

    static MirrorSettings mirrorSettingsOf(Cluster cluster) {
        return new MirrorSettings(toMigration(cluster));
    }

    private static TwoClusterMigration toMigration(Cluster cluster) {
        return new TwoClusterMigration(MigrationNodes.of(cluster), Optional.empty());
    }

    /**
     * Stops the failed workers if the backoff since the last restart has passed, and describes the failure. A later
     * call of {@code reconcile} starts them again.
     */
    private MirrorProblem restartIfDue(Diagnosis diagnosis, Cluster cluster, List<NodeOrder> workers, Instant now) {
        LastRestart lastRestart = lastRestarts.getOrDefault(cluster.name(), LastRestart.NONE);
        boolean isNewFailure = !diagnosis.failure().failedAt().isBefore(lastRestart.at());
        if (!now.isBefore(
                lastRestart.at().plus(isNewFailure ? backoff : backoff.multipliedBy(STALE_FAILURE_BACKOFF_FACTOR)))) {
            lastRestart = new LastRestart(now, stopWorkers(provisionerOf.apply(cluster), workers));
            lastRestarts.put(cluster.name(), lastRestart);
        }
        String detail = diagnosis.describe()
                + ". Convoy restarts MirrorMaker every " + DurationText.format(backoff) + " until it works"
                + lastRestart.stops().values().stream()
                        .map(MirrorMakerReconciler::describeProvisionState)
                        .distinct()
                        .collect(Collectors.joining());
        return MirrorProblem.of(
                KafkaCode.MIRROR_UNHEALTHY, detail, lastRestart.stops().values());
    }

    private static String describeProvisionState(ProvisionState state) {
        return state instanceof ProvisionState.Underway underway ? ": " + underway.detail() : "";
    }
}
