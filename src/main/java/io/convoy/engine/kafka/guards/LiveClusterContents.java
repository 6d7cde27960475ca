package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.acls.AclReader;
import io.convoy.engine.kafka.acls.TopicVisibility;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.StepContext;
import java.util.Collection;
import java.util.Set;

/** Implements {@link ClusterContents} by reading a running cluster. */
final class LiveClusterContents extends LiveTopicLogs implements ClusterContents {

    LiveClusterContents(TopicAndGroupAdmin admin) {
        super(admin);
    }

    static Factory createFactory(KafkaConnections connections) {
        return new Factory() {
            @Override
            public ClusterContents openShared(Cluster cluster) {
                return new LiveClusterContents(connections.getTopicAdmin(cluster));
            }

            @Override
            public ClusterContents openSide(StepContext context, String datacenter) {
                return new LiveClusterContents(connections.getTopicAdminForSide(context, datacenter));
            }
        };
    }

    @Override
    public LiveBrokers readBrokers() {
        return admin.readLiveBrokers();
    }

    @Override
    public TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> previouslyHidden) {
        return admin.withAdmin(AclReader::new).readVisibility(brokers, previouslyHidden);
    }

    @Override
    public Set<String> listTopicsOfAllTenants() {
        return admin.withAdmin(TenantAdmin::new).listTopicNames();
    }

    @Override
    public AccessRules readAccessRules() {
        return admin.readAccessRules();
    }
}
