package io.convoy.kafka.guards;

import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.acls.TopicVisibility;
import io.convoy.kafka.model.LiveBrokers;
import java.util.Collection;
import java.util.Set;

/** What the guards read from one Kafka cluster. Every failed read is thrown. */
interface ClusterContents {

    LiveBrokers readBrokers();

    /** See {@link io.convoy.kafka.acls.AclReader#readVisibility(Collection, Set)}. */
    TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> suspects);

    /** Opens the clusters of a run. */
    interface Source {

        /** Opens the one cluster to which old and new brokers belong. */
        ClusterContents openShared(Cluster cluster);

        /** Opens one of two separate clusters. */
        ClusterContents open(Cluster cluster, String datacenter);
    }
}
