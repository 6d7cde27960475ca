package io.convoy.kafka.throttle;

import io.convoy.base.ClusterName;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.KafkaView;
import java.util.HashSet;
import java.util.Set;

/**
 * The cluster on which a throttle is set or removed, with its latest snapshot.
 *
 * @param startedTopics the topics for which copies were started after the snapshot was taken
 */
public record ThrottleContext(ClusterName cluster, LiveCluster liveCluster, KafkaView view, Set<String> startedTopics) {

    public ThrottleContext(ClusterName cluster, LiveCluster liveCluster, KafkaView view) {
        this(cluster, liveCluster, view, Set.of());
    }

    Set<String> movingTopics() {
        Set<String> topics = new HashSet<>(startedTopics);
        view.partitions().stream()
                .filter(partition -> partition.replicas().isBeingReassigned())
                .forEach(partition -> topics.add(partition.id().topic()));
        return topics;
    }
}
