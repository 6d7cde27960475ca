package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.StoredMembers;
import jakarta.inject.Singleton;

/** Stores the ring that the step has read. A move to Kubernetes needs none, because Kubernetes lists its pods. */
@Singleton
public final class RingMembersTask implements BackgroundTask {

    private final CassandraConnections connections;

    RingMembersTask(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public void advance(Position position, StepContext context) {
        if (!context.cluster().movesToKubernetes()) {
            StoredMembers.save(
                    context.notes(), connections.forCluster(context.cluster()).listKnownEndpoints());
        }
    }
}
