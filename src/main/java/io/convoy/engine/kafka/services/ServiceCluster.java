package io.convoy.engine.kafka.services;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.inventory.model.Cluster;
import java.util.List;

/** The read operations on one Kafka cluster that are needed to move a Kafka Connect cluster or a schema registry. */
public interface ServiceCluster {

    String readClusterId();

    /** Returns the hosts of the live members of a service's group; empty if there is no such group. */
    List<String> listMemberHosts(String group);

    SchemaCatalog readSchemas(String topic);

    /** Opens the cluster in a datacenter. */
    interface Factory {
        ServiceCluster open(Cluster cluster, String datacenter);
    }

    static Factory createFactory(KafkaConnections connections) {
        return (cluster, datacenter) -> new Live(connections.getTopicAdminForSide(cluster, datacenter));
    }

    /** The implementation that queries a real Kafka cluster. */
    record Live(TopicAndGroupAdmin admin) implements ServiceCluster {

        @Override
        public String readClusterId() {
            return admin.readLiveBrokers().clusterId();
        }

        @Override
        public List<String> listMemberHosts(String group) {
            return admin.listServiceGroups(group::equals).stream()
                    .flatMap(found -> found.memberHosts().stream())
                    .toList();
        }

        @Override
        public SchemaCatalog readSchemas(String topic) {
            return SchemaCatalog.readTopic(admin, topic);
        }
    }
}
