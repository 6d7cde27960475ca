package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

/**
 * Empties tables of an unused new datacenter that may have missed purged deletions, so that the next pass copies them again.
 * A table is reset only once, because the reboots of a large cluster could otherwise keep its move from ending.
 */
@Singleton
public final class TableReset implements StepPreparation {

    private static final NoteKey<Reset> KEY = new NoteKey<>("table-reset", Reset.class);
    private static final NoteKey<ResetTimes> TIMES_KEY = new NoteKey<>("table-resets", ResetTimes.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final CassandraConnections connections;
    private final WithdrawnReplicas withdrawnReplicas;
    private final GateHistory gates;
    private final Map<RunId, Map<String, Future<Optional<String>>>> cleanups = new ConcurrentHashMap<>();

    /** The reset in progress. It first withdraws the keyspace's replicas and clears the tables, and then restores the replicas. */
    record Reset(WriteFlow flow, String keyspace, List<String> tables, int replicas, boolean isRestoring) {}

    /** The time at which each table was empty, by {@code keyspace.table}. */
    record ResetTimes(Map<String, Instant> tables) {}

    public TableReset(CassandraConnections connections, WithdrawnReplicas withdrawnReplicas, GateHistory gates) {
        this.connections = connections;
        this.withdrawnReplicas = withdrawnReplicas;
        this.gates = gates;
    }

    public static Map<String, Instant> listTimes(RunNotes notes, String datacenter) {
        return notes.find(TIMES_KEY.child(datacenter)).map(ResetTimes::tables).orElse(Map.of());
    }

    /** Has the next polls reset the tables, and returns false if that is not allowed. */
    public boolean start(WriteFlow flow, Keyspace keyspace, List<String> tables, StepContext context) {
        Reset reset =
                new Reset(flow, keyspace.name(), tables, keyspace.replication().replicasIn(flow.destination()), false);
        Set<String> earlier = listTimes(context.notes(), flow.destination()).keySet();
        if (mustKeepCopy(reset, keyspace.replication(), context)
                || Keyspace.isManagedByK8ssandra(keyspace.name())
                || tables.stream().anyMatch(table -> earlier.contains(keyspace.name() + "." + table))) {
            return false;
        }
        context.notes().put(KEY, reset);
        return true;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {

        return context.notes()
                .find(KEY)
                .map(reset -> new Outcome.Waiting(
                        Progress.unmeasured("An outage has outlasted the gc_grace_seconds of "
                                + String.join(", ", reset.tables) + " in " + reset.keyspace
                                + ", so Convoy empties those tables in " + reset.flow.destination()
                                + " and copies them again: " + advance(reset, context)),
                        POLL_INTERVAL,
                        true));
    }

    private String advance(Reset reset, StepContext context) {
        ClusterConnections nodes = connections.forCluster(context.cluster());
        KeyspaceReset action = new KeyspaceReset(
                connections,
                nodes,
                toCopy(reset),
                cleanups.computeIfAbsent(context.run(), run -> new ConcurrentHashMap<>()));
        withdrawnReplicas.record(
                context.cluster().name(), context.run(), reset.keyspace, reset.flow.destination(), reset.replicas);
        Optional<Replication> replication = SchemaReader.readReplication(nodes.connectToAnyNode(), reset.keyspace);
        if (reset.isRestoring || replication.isEmpty() || mustKeepCopy(reset, replication.get(), context)) {
            return action.restoreReplicas(reset.keyspace, reset.replicas).orElseGet(() -> finish(reset, context));
        }
        List<String> tables = SchemaReader.readKeyspaces(nodes.connectToAnyNode()).stream()
                .filter(keyspace -> keyspace.name().equals(reset.keyspace))
                .flatMap(keyspace -> keyspace.tables().stream())
                .map(Keyspace.Table::name)
                .filter(reset.tables::contains)
                .toList();
        KeyspaceResetCheck check = new KeyspaceResetCheck(gates, toCopy(reset), context);
        Optional<String> wait = tables.isEmpty()
                ? Optional.empty()
                : check.runIfOnlyCopy(
                        reset.keyspace,
                        replication.get(),
                        check.observeSources(replication.get(), nodes, connections.executor()),
                        proof -> action.withdrawAndClear(reset.keyspace, tables, proof));
        if (wait.isEmpty()) {
            context.notes().put(KEY, new Reset(reset.flow, reset.keyspace, reset.tables, reset.replicas, true));
        }
        return wait.orElse("they are empty");
    }

    private String finish(Reset reset, StepContext context) {
        String datacenter = reset.flow.destination();
        withdrawnReplicas.release(context.cluster().name(), reset.keyspace);
        cleanups.remove(context.run());
        context.notes().remove(KEY);
        // The other tables have missed the writes since the withdrawal, so the pass takes the whole keyspace.
        LossLog.find(context.notes())
                .orElseThrow()
                .record(context.notes(), LossEvent.Cause.INCOMPLETE_COPY, datacenter, reset.keyspace);
        if (reset.isRestoring) {
            Map<String, Instant> times = new TreeMap<>(listTimes(context.notes(), datacenter));
            reset.tables.forEach(table -> times.put(reset.keyspace + "." + table, context.now()));
            context.notes().put(TIMES_KEY.child(datacenter), new ResetTimes(times));
            context.notes()
                    .putMeasurement(
                            TIMES_KEY.child(datacenter).text(),
                            new Measurement(
                                    "Tables that were emptied in " + datacenter + " and copied again",
                                    context.now(),
                                    "An outage had outlasted their gc_grace_seconds. Convoy withdrew their keyspace's new replicas, ran a cleanup of these tables, and restored the replicas.",
                                    List.of("table", "emptied"),
                                    times.entrySet().stream()
                                            .map(table -> List.of(
                                                    table.getKey(), DurationText.formatInstant(table.getValue())))
                                            .toList(),
                                    List.of()));
        }
        return "a pass follows";
    }

    private boolean mustKeepCopy(Reset reset, Replication replication, StepContext context) {
        return gates.mayHaveOpened(context)
                || new KeyspaceResetCheck(gates, toCopy(reset), context).mayHoldLastCopies(replication);
    }

    private static RebuildDatacenter toCopy(Reset reset) {
        return new RebuildDatacenter(reset.flow.destination(), reset.flow.origin(), List.of(reset.keyspace), 1);
    }
}
