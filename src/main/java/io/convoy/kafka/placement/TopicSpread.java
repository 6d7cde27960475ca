package io.convoy.kafka.placement;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts each topic's replicas or leaders on every broker, so that a busy topic is not concentrated on a few brokers.
 */
final class TopicSpread {

    private final int[][] byPartition;

    /** Creates the counters, all at zero. */
    TopicSpread(List<PartitionDemand> partitions, int brokers) {
        Map<String, int[]> byTopic = new HashMap<>();
        byPartition = partitions.stream()
                .map(wanted -> byTopic.computeIfAbsent(wanted.state().id().topic(), ignored -> new int[brokers]))
                .toArray(int[][]::new);
    }

    /** Returns the broker's count for the topic to which this partition belongs. */
    int of(int partition, int broker) {
        return byPartition[partition][broker];
    }

    void add(int partition, int broker) {
        byPartition[partition][broker]++;
    }
}
