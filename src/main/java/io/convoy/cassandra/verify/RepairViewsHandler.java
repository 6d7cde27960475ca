package io.convoy.cassandra.verify;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.ring.Schema;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.plan.model.CassandraStep.RepairViews;
import jakarta.inject.Singleton;
import java.util.List;

/** Repairs the materialized views that a keyspace currently has, but none of its base tables. */
@Singleton
final class RepairViewsHandler implements StepHandler<RepairViews, KeyspaceRepair> {

    private final CassandraConnections links;
    private final RepairKeyspaceHandler repair;

    RepairViewsHandler(CassandraConnections links) {
        this.links = links;
        this.repair = new RepairKeyspaceHandler(links);
    }

    @Override
    public Class<RepairViews> stepType() {
        return RepairViews.class;
    }

    @Override
    public Class<KeyspaceRepair> memoryType() {
        return KeyspaceRepair.class;
    }

    @Override
    public Outcome advance(RepairViews step, StepContext context, StepMemory<KeyspaceRepair> memory) {
        List<String> views = Schema.keyspaces(links.to(context.cluster()).anyCql()).stream()
                .filter(keyspace -> keyspace.name().equals(step.keyspace()))
                .flatMap(keyspace -> keyspace.views().stream())
                .toList();
        return views.isEmpty()
                ? Outcome.done("Keyspace " + step.keyspace() + " has no materialized view any more")
                : repair.advance(new RepairKeyspace(step.keyspace(), step.datacenters()), views, context, memory);
    }
}
