package io.convoy.kafka.guards;

import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.acls.AclReader;
import io.convoy.kafka.acls.TopicVisibility;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.LiveBrokers;
import java.util.Collection;
import java.util.Set;

/** Reads a running cluster for the guards. */
record LiveContents(ClusterEndpointAdmin admin) implements ClusterContents {

    static Source of(KafkaConnections connections) {
        return new Source() {
            @Override
            public ClusterContents openShared(Cluster cluster) {
                return new LiveContents(connections.whole(cluster));
            }

            @Override
            public ClusterContents open(Cluster cluster, String datacenter) {
                return new LiveContents(connections.side(cluster, datacenter));
            }
        };
    }

    @Override
    public LiveBrokers readBrokers() {
        return admin.brokers();
    }

    @Override
    public TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> suspects) {
        return admin.through(AclReader::new).readVisibility(brokers, suspects);
    }
}
