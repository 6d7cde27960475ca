package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.RepairViews;
import jakarta.inject.Singleton;
import java.util.List;

/** Repairs the materialized views that a keyspace currently has, but none of its base tables. */
@Singleton
final class RepairViewsHandler implements StepHandler<RepairViews, KeyspaceRepairProgress> {

    private final CassandraConnections connections;
    private final RepairKeyspaceHandler repairHandler;

    RepairViewsHandler(CassandraConnections connections) {
        this.connections = connections;
        this.repairHandler = new RepairKeyspaceHandler(connections);
    }

    @Override
    public Outcome advance(RepairViews step, StepContext context, StepMemory<KeyspaceRepairProgress> memory) {
        List<String> views =
                SchemaReader.readKeyspaces(
                                connections.forCluster(context.cluster()).connectToAnyNode())
                        .stream()
                        .filter(keyspace -> keyspace.name().equals(step.keyspace()))
                        .flatMap(keyspace -> keyspace.viewNames().stream())
                        .toList();
        if (views.isEmpty()) {
            return Outcome.done("Keyspace " + step.keyspace() + " has no materialized view any more");
        }
        return repairHandler.advance(new RepairKeyspace(step.keyspace(), step.datacenters()), views, context, memory);
    }
}
