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
public record ThrottleSite(ClusterName cluster, LiveCluster live, KafkaView view, Set<String> begun) {

    public ThrottleSite(ClusterName cluster, LiveCluster live, KafkaView view) {
        this(cluster, live, view, Set.of());
    }

    Set<String> movingTopics() {
        Set<String> moving = new HashSet<>(begun);
        view.partitions().stream()
                .filter(partition -> partition.replicas().isBeingReassigned())
                .forEach(partition -> moving.add(partition.id().topic()));
        return moving;
    }
}
