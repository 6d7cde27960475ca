package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.rebuild.TableChangeLog.Reset;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Detects tables that are dropped, created again or truncated during a rebuild despite the schema freeze, and has their
 * keyspaces copied again. Superusers can do this on every Cassandra version, and before 4.1 every role that may write can
 * truncate.
 *
 * <p>A truncation is the harmful case: files that were already being streamed arrive afterwards, so the new nodes have
 * rows that the old ones have deleted. Copying again does not remove them, so {@link KeyspaceReset} first deletes the
 * copy. Once a client gate may have opened, the new nodes serve reads and may hold the only copy of a write. They may also
 * hold it after old nodes have failed together. Nothing is deleted then: the copy runs to its end, and the step waits
 * until the operator has dealt with the table.
 *
 * <p>An instance serves one poll; its state is in the run's notes.
 */
final class TableChangeRecovery {

    static final NoteKey<TableChangeLog> TABLE_CHANGE_LOG_KEY =
            new NoteKey<>("rebuild/table-changes", TableChangeLog.class);
    static final NoteKey<TableStates> TABLE_STATES_KEY = new NoteKey<>("rebuild/tables", TableStates.class);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final CassandraConnections connections;
    private final WithdrawnReplicas withdrawnReplicas;
    private final GateHistory gates;
    private final KeyspaceResetCheck resetCheck;
    private final ClusterConnections clusterConnections;
    private final RebuildClusterCache cache;
    private final RebuildDatacenter step;
    private final StepContext context;

    TableChangeRecovery(
            CassandraConnections connections,
            RebuildClusterCache cache,
            RebuildDatacenter step,
            StepContext context,
            WithdrawnReplicas withdrawnReplicas,
            GateHistory gates) {
        this.gates = gates;
        this.resetCheck = new KeyspaceResetCheck(gates, step, context);
        this.withdrawnReplicas = withdrawnReplicas;
        this.connections = connections;
        this.clusterConnections = connections.forCluster(context.cluster());
        this.cache = cache;
        this.step = step;
        this.context = context;
    }

    /**
     * Checks the tables if that is due, and advances the reset of a damaged keyspace.
     *
     * @param isLastCheck whether the rebuild is about to end, so that the tables are checked in any case
     * @return the outcome of this poll, or empty if the rebuild may proceed
     */
    Optional<Outcome> advance(StepMemory<RebuildMemory> memory, boolean isLastCheck) {
        Optional<TableChangeLog> storedLog = findLog();
        if (storedLog.isEmpty()
                || (memory.get().isEmpty() && storedLog.get().resets().isEmpty())) {
            // The poll ends here, because the tables' states must be stored before the first stream starts.
            context.notes().put(statesKey(), readStates());
            context.notes().put(logKey(), TableChangeLog.startAt(context.now()));
            memory.set(memory.get().orElse(RebuildMemory.EMPTY));
            return Optional.of(
                    Outcome.waiting("Recorded the tables' ids and truncations before the copy", Duration.ofMillis(50)));
        }
        TableChangeLog log = storedLog.get();
        if (log.listPendingDeletions().stream().anyMatch(this::mustKeepCopy)) {
            saveLog(log, log.withoutDeletions(context.now()));
            return Optional.of(Outcome.waiting(
                    "The reset is cancelled, because " + step.datacenter()
                            + " may have clients or the last copies of writes",
                    POLL_INTERVAL));
        }
        if (log.gapSince().isPresent()) {
            TableStates current = readStates();
            saveLog(log, log.afterGap(loadStates().listChanges(current), context.now()));
            context.notes().put(statesKey(), current);
            // The poll ends here for the same reason.
            return Optional.of(
                    Outcome.waiting("The copy continues after the pause for schema changes", Duration.ofMillis(50)));
        }
        if (isLastCheck || !context.now().isBefore(log.checkedAt().plus(CHECK_INTERVAL))) {
            TableChangeLog checkedLog = checkTables(log);
            if (!checkedLog.resets().equals(log.resets())) {
                // The poll ends here, because a keyspace's number of replicas must be stored before they are withdrawn.
                return checkedLog.resets().values().stream()
                        .findFirst()
                        .map(reset -> awaitReset(reset, "the reset begins"));
            }
        }
        return log.resets().values().stream().findFirst().map(reset -> advanceReset(reset, memory));
    }

    /** Checks the tables a last time before a gap in the freeze. Nothing streams, so changes from now on do no harm. */
    void beginGap() {
        findLog().filter(log -> log.gapSince().isEmpty()).ifPresent(log -> context.notes()
                .put(logKey(), checkTables(log).withGapSince(context.now())));
    }

    /** Records which keyspaces have been copied completely. A later truncation in them does no harm. */
    void recordProgress(Set<String> incompleteKeyspaces) {
        Set<String> complete = new HashSet<>(step.keyspaces());
        complete.removeAll(incompleteKeyspaces);
        findLog().filter(log -> !log.completeSince().keySet().equals(complete)).ifPresent(log -> context.notes()
                .put(logKey(), log.withCompleteKeyspaces(complete, context.now())));
    }

    /**
     * Turns the outcome of a running rebuild into a request to the operator once a keyspace has been reset twice, because
     * a periodic job could otherwise keep the copy from ever ending. The rebuild continues meanwhile.
     */
    Outcome objectToRepeatedResets(Outcome outcome) {
        if (!(outcome instanceof Outcome.Waiting waiting)) {
            return outcome;
        }
        List<StepObjection> objections = findLog().stream()
                .flatMap(log -> log.listRepeatedCauses().stream())
                .map(
                        table -> StepObjection.waivable(
                                "table",
                                table,
                                "Stop the job that truncates it or creates it again. If it is waived, the new nodes may keep its truncated rows, and it gets no pass."))
                .toList();
        return StepObjections.raise(
                        CassandraCode.COPY_RESTARTED,
                        context,
                        "The copy continues, but it has had to start over more than once because tables were truncated or created again",
                        objections,
                        waiting.checkAgainAfter())
                .orElse(outcome);
    }

    /**
     * Keeps the step from ending while a table may have got deleted rows back. The streams are not held up, because
     * clients may be reading the incomplete replicas.
     */
    Outcome objectToSuspectTables(Outcome outcome) {
        TableChangeLog log = findLog().orElseThrow();
        List<String> tables = log.listSuspectTables().stream()
                .filter(table -> !StepObjections.isWaived(context, "table:" + table))
                .toList();
        if (tables.isEmpty() || !(outcome instanceof Outcome.Done || outcome instanceof Outcome.Waiting)) {
            return outcome;
        }
        String problem = describeSuspects(step, tables);
        Incident.recordOnce(context.notes(), problem, context.now());
        if (outcome instanceof Outcome.Waiting waiting) {
            return waiting.withProgress(waiting.progress().prependDetail(problem))
                    .addCondition(CassandraCode.ROWS_MAY_HAVE_RETURNED
                            .toCondition(problem)
                            .withEffect(Effect.WARN)
                            .withRemedy("Let the copy end. The step then says what to do with each table."));
        }
        if (!log.completeSince().keySet().stream().allMatch(log::isSettled)) {
            return Outcome.waiting(problem + ". Waiting until all nodes have recorded the change", CHECK_INTERVAL);
        }
        return StepObjections.raise(
                        CassandraCode.ROWS_MAY_HAVE_RETURNED,
                        context,
                        problem
                                + ". Convoy deletes nothing there, because they may have clients or the last copies of writes",
                        tables.stream()
                                .map(
                                        table -> StepObjection.waivable(
                                                "table",
                                                table,
                                                "The copy has ended. Save the rows that you need, then truncate or drop the table as a superuser; the run continues by itself."
                                                        + " If it is waived instead, it keeps any rows that came back, and gets no pass."))
                                .toList(),
                        CHECK_INTERVAL)
                .orElse(outcome);
    }

    static String describeSuspects(RebuildDatacenter copy, List<String> tables) {
        return "The nodes of " + copy.datacenter() + " may have deleted rows of " + String.join(", ", tables)
                + ", truncated or created again during the copy";
    }

    /** Adds what the checks have found to the evidence of a finished rebuild. */
    Outcome addEvidence(Outcome outcome) {
        if (!(outcome instanceof Outcome.Done done)) {
            return outcome;
        }
        List<String> evidence = new ArrayList<>(done.evidence());
        List<List<String>> rows = findLog().map(TableChangeLog::rows).orElse(List.of());
        if (rows.isEmpty()) {
            findLog()
                    .ifPresent(log -> evidence.add(
                            "The tables' ids and the nodes' truncation records show no drop or truncation since "
                                    + DurationText.formatInstant(log.begunAt())));
        }
        rows.stream()
                .map(row -> row.get(1) + " was " + row.get(2) + " during the copy. Consequence: " + row.get(3))
                .distinct()
                .forEach(evidence::add);
        return new Outcome.Done(evidence.stream().distinct().toList());
    }

    private TableChangeLog checkTables(TableChangeLog log) {
        TableStates earlier = loadStates();
        TableStates current = readStates();
        TableChangeLog checkedLog = log.withChanges(
                earlier.listChanges(current),
                context.now(),
                keyspace -> mustKeepCopy(keyspace) ? OptionalInt.empty() : OptionalInt.of(readNewReplicas(keyspace)),
                table -> StepObjections.isWaived(context, "table:" + table));
        TableStates merged = earlier.mergedWith(current);
        if (!merged.equals(earlier)) {
            context.notes().put(statesKey(), merged);
        }
        saveLog(log, checkedLog);
        return checkedLog;
    }

    private boolean mustKeepCopy(String keyspace) {
        return gates.mayHaveOpened(context)
                || SchemaReader.readReplication(clusterConnections.connectToAnyNode(), keyspace)
                        .filter(resetCheck::mayHoldLastCopies)
                        .isPresent();
    }

    private TableStates loadStates() {
        return context.notes().find(statesKey()).orElseThrow();
    }

    private void saveLog(TableChangeLog earlier, TableChangeLog log) {
        context.notes().put(logKey(), log);
        if (!log.rows().equals(earlier.rows())) {
            context.notes().putMeasurement(logKey().text(), toMeasurement(log));
        }
    }

    private Outcome advanceReset(Reset reset, StepMemory<RebuildMemory> memory) {
        String keyspace = reset.cause().keyspace();
        String holder = withdrawnReplicas
                .listDatacentersByKeyspace(context.cluster().name())
                .get(keyspace);
        if (holder != null && !holder.equals(step.datacenter())) {
            // Two resets of one keyspace would overwrite each other's replication.
            return awaitReset(reset, "its reset in " + holder + " ends first");
        }
        KeyspaceReset action = new KeyspaceReset(connections, clusterConnections, step, cache.cleanups());
        memory.set(memory.get().orElse(RebuildMemory.EMPTY).withoutProgressOf(keyspace));
        withdrawnReplicas.record(
                context.cluster().name(), context.run(), keyspace, step.datacenter(), reset.replicas());
        Optional<Replication> replication =
                SchemaReader.readReplication(clusterConnections.connectToAnyNode(), keyspace);
        Optional<String> wait = reset.isCleared() || replication.isEmpty()
                ? action.restoreReplicas(keyspace, reset.replicas())
                : resetCheck.runIfOnlyCopy(
                        keyspace,
                        replication.get(),
                        resetCheck.observeSources(replication.get(), clusterConnections, connections.executor()),
                        proof -> action.withdrawAndClear(keyspace, List.of(), proof));
        if (wait.isEmpty() && reset.isCleared()) {
            withdrawnReplicas.release(context.cluster().name(), keyspace);
        }
        if (wait.isEmpty()) {
            findLog().ifPresent(log -> context.notes().put(logKey(), log.withNextStage(keyspace)));
        }
        return awaitReset(reset, wait.orElse(reset.isCleared() ? "the copy begins" : "the new nodes are empty"));
    }

    private Outcome awaitReset(Reset reset, String detail) {
        TableStates.TableChange cause = reset.cause();
        return Outcome.waiting(
                cause.table() + " was " + cause.describeKind() + " during the copy, so Convoy deletes "
                        + cause.keyspace() + " in " + step.datacenter() + " and copies it again: " + detail,
                POLL_INTERVAL);
    }

    private TableStates readStates() {
        Ring ring = cache.getRing(clusterConnections);
        return TableStates.read(
                clusterConnections,
                Stream.of(step.datacenter(), step.source())
                        .flatMap(datacenter -> ring.peersIn(datacenter).stream())
                        .map(Peer::address)
                        .toList(),
                step.keyspaces()::contains,
                connections.executor());
    }

    private int readNewReplicas(String keyspace) {
        return SchemaReader.readReplication(clusterConnections.connectToAnyNode(), keyspace)
                .map(replication -> replication.replicasIn(step.datacenter()))
                .orElse(0);
    }

    private Measurement toMeasurement(TableChangeLog log) {
        return new Measurement(
                "Tables changed during the copy to " + step.datacenter(),
                context.now(),
                "The table ids in system_schema.tables and the truncation records in system.local, read every "
                        + DurationText.format(CHECK_INTERVAL) + " and at the end of the copy.",
                List.of("Seen at", "Table", "Change", "Consequence"),
                log.rows(),
                List.of(
                        "A table that is dropped and created again with its old id (WITH ID) between two readings is not seen."));
    }

    private Optional<TableChangeLog> findLog() {
        return context.notes().find(logKey());
    }

    private NoteKey<TableChangeLog> logKey() {
        return TABLE_CHANGE_LOG_KEY.child(context.step());
    }

    private NoteKey<TableStates> statesKey() {
        return TABLE_STATES_KEY.child(context.step());
    }
}
