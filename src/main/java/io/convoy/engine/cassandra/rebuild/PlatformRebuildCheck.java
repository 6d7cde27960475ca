package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.steps.GapCheck;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Notices tables that are truncated during a platform's own rebuild, such as K8ssandra's. Files that were being streamed
 * bring their rows back, and a repair would copy them to the old nodes. Convoy cannot repeat such a rebuild for one keyspace,
 * so the run waits after it until each table is truncated again, dropped or waived.
 *
 * <p>The tables are read only before and after the rebuild and each of its gaps.
 */
@Singleton
public final class PlatformRebuildCheck implements StepPrecondition, GapCheck {

    private static final NoteKey<Reading> KEY = new NoteKey<>("platform-rebuild-tables", Reading.class);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    /**
     * The latest reading of the tables.
     *
     * @param mayStream whether the rebuild may have streamed since
     * @param suspects the state after its harmful truncation, by {@code keyspace.table}
     */
    record Reading(
            String datacenter, TableStates states, boolean mayStream, Map<String, TableStates.TableState> suspects) {}

    private final CassandraConnections connections;

    PlatformRebuildCheck(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        Step step = position.getCurrentStep(Step.class);
        Optional<Reading> stored = context.notes().find(KEY);
        Optional<StepTrait.Rebuilds> rebuild = step.traits().find(StepTrait.Rebuilds.class);
        if (rebuild.isEmpty()) {
            return stored.map(earlier -> readTables(earlier.datacenter(), false, context))
                    .filter(reading -> !step.traits().has(StepTrait.Flag.RELEASES_SCHEMA))
                    .flatMap(reading -> objectToSuspects(reading, context));
        }
        if (stored.filter(Reading::mayStream).isPresent()) {
            return Optional.empty();
        }
        readTables(rebuild.get().datacenter(), true, context);
        // The poll ends here, because the reading must be stored before the next stream starts.
        return Optional.of(
                Outcome.waiting("Recorded the tables' ids and truncations before the copy", Duration.ofMillis(50)));
    }

    @Override
    public boolean isLast() {
        return true;
    }

    @Override
    public boolean prepareGap(Step step, StepContext context) {
        try {
            context.notes()
                    .find(KEY)
                    .filter(Reading::mayStream)
                    .ifPresent(earlier -> readTables(earlier.datacenter(), false, context));
            return true;
        } catch (UnreachableException | UnreachableClusterException e) {
            return false;
        }
    }

    private Reading readTables(String datacenter, boolean mayStream, StepContext context) {
        ClusterConnections cluster = connections.forCluster(context.cluster());
        TableStates states =
                TableStates.read(cluster, Ring.of(cluster).addresses(), keyspace -> true, connections.executor());
        Optional<Reading> earlier = context.notes().find(KEY);
        Map<String, TableStates.TableState> suspects =
                new TreeMap<>(earlier.map(Reading::suspects).orElse(Map.of()));
        suspects.entrySet()
                .removeIf(suspect ->
                        isEmptiedAgain(suspect.getValue(), states.tables().get(suspect.getKey())));
        earlier.filter(Reading::mayStream).stream()
                .flatMap(reading -> reading.states().listChanges(states).stream())
                .filter(change -> change.kind() == TableStates.ChangeKind.TRUNCATED)
                .filter(change -> SchemaReader.readReplication(cluster.connectToAnyNode(), change.keyspace())
                        .filter(replication -> replication.replicasIn(datacenter) > 0)
                        .isPresent())
                .forEach(change -> suspects.put(
                        change.table(), Objects.requireNonNull(states.tables().get(change.table()))));
        Reading reading = new Reading(datacenter, states, mayStream, suspects);
        context.notes().put(KEY, reading);
        return reading;
    }

    /** A slow node's late record of the first truncation must not count as a second one. */
    private static boolean isEmptiedAgain(TableStates.TableState suspect, TableStates.@Nullable TableState current) {
        return current == null
                || !current.id().equals(suspect.id())
                || current.truncatedMillis() > suspect.truncatedMillis() + TableChangeLog.TRUNCATION_TIME.toMillis();
    }

    private static Optional<Outcome> objectToSuspects(Reading reading, StepContext context) {
        String problem = "The nodes of " + reading.datacenter() + " may have deleted rows of "
                + String.join(", ", reading.suspects().keySet()) + ", truncated during the copy";
        Optional<Outcome> objection = StepObjections.raise(
                CassandraCode.ROWS_MAY_HAVE_RETURNED,
                context,
                problem,
                reading.suspects().keySet().stream()
                        .map(
                                table -> StepObjection.waivable(
                                        "table",
                                        table,
                                        "Do not repair it. Save the rows that you need, then truncate or drop the table, at least a minute after the first truncation; the run continues by itself."
                                                + " If it is waived instead, it keeps any rows that came back, and gets no pass."))
                        .toList(),
                RECHECK_INTERVAL);
        if (objection.isPresent()) {
            Incident.recordOnce(context.notes(), problem, context.now());
        } else {
            context.notes().remove(KEY);
        }
        return objection;
    }
}
