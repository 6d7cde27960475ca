package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.StepRole;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Names the tables that are truncated during a copy that a rollback has interrupted, while clients may still use the new
 * nodes. The rollback does not wait for them, because the clients' return ends the harm.
 */
@Singleton
public final class InterruptedCopyWatcher implements RunWatcher {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);

    private final CassandraConnections connections;

    InterruptedCopyWatcher(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        for (PlannedStep step : position.plan().steps()) {
            if (step.apply() instanceof CassandraStep.RebuildDatacenter copy && StepRole.IN_AMENDMENT.matches(step)) {
                List<String> tables = listSuspectTables(step.id(), copy, context);
                if (!tables.isEmpty()) {
                    return Optional.of(warn(TableChangeRecovery.describeSuspects(copy, tables), context));
                }
            }
        }
        return Optional.empty();
    }

    private List<String> listSuspectTables(StepId step, CassandraStep.RebuildDatacenter copy, StepContext context) {
        Optional<TableChangeLog> log = context.notes().find(TableChangeRecovery.TABLE_CHANGE_LOG_KEY.child(step));
        if (log.isEmpty()) {
            return List.of();
        }
        Set<String> tables = new TreeSet<>(log.get().listSuspectTables());
        Set<String> unfinished = new HashSet<>(copy.keyspaces());
        unfinished.removeAll(log.get().completeSince().keySet());
        if (!unfinished.isEmpty() && log.get().gapSince().isEmpty()) {
            ClusterConnections nodes = connections.forCluster(context.cluster());
            // The new nodes are not read, because they may be dead.
            List<String> sources = Ring.of(nodes).peersIn(copy.source()).stream()
                    .map(Peer::address)
                    .toList();
            context
                    .notes()
                    .find(TableChangeRecovery.TABLE_STATES_KEY.child(step))
                    .orElseThrow()
                    .listChanges(TableStates.read(nodes, sources, unfinished::contains, connections.executor()))
                    .stream()
                    .filter(change -> change.kind() != TableStates.ChangeKind.DROPPED)
                    .forEach(change -> tables.add(change.table()));
        }
        return tables.stream()
                .filter(table -> !StepObjections.isWaived(context, "table:" + table))
                .toList();
    }

    private static Outcome warn(String problem, StepContext context) {
        Incident.recordOnce(context.notes(), problem, context.now());
        return Outcome.NeedsOperator.of(
                CassandraCode.ROWS_MAY_HAVE_RETURNED,
                problem,
                List.of("Move the clients back, and do not repair these tables."),
                CHECK_INTERVAL);
    }
}
