package io.convoy.kafka.discovery;

import io.convoy.base.Refusal;
import io.convoy.inventory.discovery.ClusterDiscovery;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnection;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.UnreachableKafkaException;
import jakarta.inject.Singleton;

/** Discovers a running Kafka cluster through one of its brokers. */
@Singleton
final class KafkaDiscovery implements ClusterDiscovery {

    private final KafkaConnections connections;

    public KafkaDiscovery(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public String scheme() {
        return "kafka";
    }

    @Override
    public Cluster discoverCluster(Access way) {
        try {
            return connections.once(KafkaConnection.to(way), live -> read(live, way));
        } catch (UnreachableKafkaException e) {
            throw refusal(way, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            // For example, a rack may have a name that the inventory does not allow.
            throw refusal(way, "its names are not valid in an inventory: " + e.getMessage());
        }
    }

    private static Cluster read(LiveCluster live, Access way) {
        return DiscoveredKafka.of(live.look(), live.quorum(), BrokerFacts.read(live), way);
    }

    private static Refusal refusal(Access way, String why) {
        return Refusal.invalidAt(
                "/address", "The cluster at " + way.contactPoints().get(0) + " could not be read: " + why);
    }
}
