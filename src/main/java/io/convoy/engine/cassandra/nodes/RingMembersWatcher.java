package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.StoredMembers;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Stores the ring that was read last. A move to Kubernetes needs none, because Kubernetes lists its pods. */
@Singleton
final class RingMembersWatcher implements RunWatcher {

    private final CassandraConnections connections;

    RingMembersWatcher(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        if (position.plan().strategy().equals(DatacenterMigration.STRATEGY)
                && !context.cluster().movesToKubernetes()) {
            StoredMembers.save(
                    context.notes(), connections.forCluster(context.cluster()).listKnownEndpoints());
        }
        return Optional.empty();
    }
}
