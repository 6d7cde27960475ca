package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.ring.Truncations;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Stops the run while a table's latest truncation lies within a {@link RepairPeriod}. Files that were being streamed bring its
 * rows back, and the next pass could spread them.
 */
@Singleton
public final class RepairTruncationCheck implements StepPrecondition {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);
    private static final String REMEDY =
            "Save the rows that you need, then truncate or drop the table; the run continues by itself."
                    + " If it is waived instead, it keeps any rows that came back, and gets no pass.";

    private final CassandraConnections connections;

    RepairTruncationCheck(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        RepairPeriod.endInterrupted(context.notes(), context.now());
        for (RepairPeriod period : RepairPeriod.listEnded(context.notes())) {
            List<String> tables = Truncations.listTables(
                            connections.forCluster(context.cluster()).connectToAnyNode(),
                            period.keyspace(),
                            period::contains)
                    .stream()
                    .map(table -> period.keyspace() + "." + table)
                    .sorted()
                    .toList();
            String problem = "Deleted rows may have come back in " + String.join(", ", tables)
                    + ", truncated without a permit during a repair or a pass";
            Optional<Outcome> objection = StepObjections.raise(
                    CassandraCode.ROWS_MAY_HAVE_RETURNED,
                    context,
                    problem,
                    tables.stream()
                            .map(table -> StepObjection.waivable("table", table, REMEDY))
                            .toList(),
                    RECHECK_INTERVAL);
            if (objection.isPresent()) {
                Incident.recordOnce(context.notes(), problem, context.now());
                return objection;
            }
            period.removeFrom(context.notes());
        }
        return Optional.empty();
    }
}
