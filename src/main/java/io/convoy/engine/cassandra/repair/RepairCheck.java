package io.convoy.engine.cassandra.repair;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.reaper.ReaperRepair;
import io.convoy.engine.cassandra.verify.FullRepair;
import io.convoy.engine.cassandra.verify.FullRepairProgress;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.AftercareSettings;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.execution.steps.AftercareStreams;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The aftercare item that repairs all keyspaces of a moved Cassandra cluster. If the inventory names a Reaper, Reaper
 * runs the repair; otherwise Convoy does. Either way it keeps to the program's windows and holds, and to the
 * {@link RepairPace}.
 */
@Singleton
class RepairCheck implements AftercareCheck {

    private final CassandraConnections connections;
    private final AftercareSettings settings;
    private final AftercareStreams streams;

    /** Keeps each Reaper's login between polls. */
    private final Map<Access.Reaper, ReaperRepair> reapers = new ConcurrentHashMap<>();

    RepairCheck(CassandraConnections connections, AftercareSettings settings, AftercareStreams streams) {

        this.streams = streams;
        this.connections = connections;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "repair";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return cluster.after().kind() == ClusterKind.CASSANDRA && !cluster.isSimulated()
                ? List.of(new ItemDefinition(
                        name(),
                        "Full repair",
                        (cluster.isUnattended() ? "Convoy starts" : "Start")
                                + " the repair. It runs in the program's windows, and rests when clients are slow."
                                + RepairScope.describeChoice(cluster)
                                        .map(text -> " " + text + ".")
                                        .orElse(""),
                        settings.repairDueAfter(),
                        cluster.isUnattended() ? ItemDefinition.Start.AUTOMATIC : ItemDefinition.Start.ON_REQUEST))
                : List.of();
    }

    @Override
    public CheckResult poll(ItemContext context) {
        MovedCluster moved = context.cluster();
        return streams.supervise(
                new AftercareStreams.Poll(
                        moved.after(),
                        moved.run().id(),
                        MigrationTarget.longestFreezeOf(moved.before()),
                        context.now(),
                        context.findWithholdReason().isEmpty()),
                gate -> pollRepair(context, gate),
                result -> result instanceof CheckResult.Done);
    }

    private CheckResult pollRepair(ItemContext context, StreamGate gate) {
        Cluster cluster = context.cluster().after();
        try {
            Optional<CheckResult> wait =
                    RepairPoll.findWithholdReason(context, gate).flatMap(reason -> waitIfIdle(context, reason));
            if (wait.isPresent()) {
                return wait.get();
            }
            ClusterConnections nodes = connections.forCluster(cluster);
            Optional<List<String>> datacenters = context.loadMemory(RepairProgress.class)
                    .map(RepairProgress::datacenters)
                    .orElseGet(() -> RepairScope.findLimit(context.cluster()));
            FullRepair repair = new FullRepair(nodes, connections.executor(), datacenters);
            return new RepairPoll(
                            context,
                            repair,
                            findReaper(cluster),
                            () -> nodes.updateConcurrencyLimit(repair.ring().addresses(), connections.executor()),
                            settings,
                            gate)
                    .run();
        } catch (UnreachableException e) {
            forgetReaperLogin(cluster);
            throw e;
        }
    }

    /**
     * Pauses the repair while it is not allowed to run, and returns a waiting result without contacting the nodes.
     * Returns empty if repair commands are still running, because the poll must then collect their results.
     */
    private Optional<CheckResult> waitIfIdle(ItemContext context, String reason) {
        stop(context, false);
        Optional<RepairProgress> progress = context.loadMemory(RepairProgress.class);
        return progress.flatMap(RepairProgress::own)
                        .filter(FullRepairProgress::hasRunningCommands)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(new CheckResult.Waiting(
                        reason,
                        progress.map(RepairProgress::listEvidence).orElse(List.of()),
                        progress.map(RepairProgress::fractionOfCluster),
                        RepairPoll.WAITING_POLL_INTERVAL));
    }

    @Override
    public void stop(ItemContext context, boolean isFinal) {
        Cluster cluster = context.cluster().after();
        context.loadMemory(RepairProgress.class)
                .filter(progress -> progress.pace().progressAt().isPresent())
                .ifPresent(progress ->
                        context.saveMemory(progress.withPace(progress.pace().interrupted())));
        try {
            context.loadMemory(RepairProgress.class)
                    .ifPresent(progress -> progress.reaper().ifPresent(state -> findReaper(cluster)
                            .ifPresent(reaper -> reaper.stop(
                                    state, isFinal, next -> context.saveMemory(progress.withReaper(next))))));
        } catch (UnreachableException e) {
            forgetReaperLogin(cluster);
            throw e;
        }
    }

    private Optional<ReaperRepair> findReaper(Cluster cluster) {
        return cluster.access()
                .flatMap(Access::reaper)
                .map(access -> reapers.computeIfAbsent(access, key -> ReaperRepair.connect(key, connections.logins())));
    }

    private void forgetReaperLogin(Cluster cluster) {
        cluster.access().flatMap(Access::reaper).ifPresent(reapers::remove);
    }
}
