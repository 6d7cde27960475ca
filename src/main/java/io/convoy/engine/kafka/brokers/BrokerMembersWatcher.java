package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.StoredMembers;
import jakarta.inject.Singleton;

/** Stores the brokers of a shared cluster before the old ones stop, if the inventory lacks an address of a new one. */
@Singleton
public final class BrokerMembersWatcher implements RunWatcher {

    private final KafkaConnections connections;

    public BrokerMembersWatcher(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public void read(Position position, StepContext context) {
        if (MigrationNodes.of(context.cluster()).targetNodes().stream()
                .anyMatch(node -> node.address().isEmpty())) {
            StoredMembers.save(
                    context.notes(),
                    connections.getCluster(context.cluster()).readLiveBrokers().brokers().stream()
                            .map(broker -> new Endpoint(broker.host(), broker.port()))
                            .toList());
        }
    }
}
