package io.convoy.engine.kafka.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The brokers that hold each partition's replicas, with the preferred leader first. */
public record Assignment(Map<PartitionId, List<BrokerId>> replicas) {

    public static final Assignment NONE = new Assignment(Map.of());

    public Assignment {
        // The map is sorted, but hashed, because each poll of a move looks up thousands of partitions.
        Map<PartitionId, List<BrokerId>> copy = new LinkedHashMap<>(new TreeMap<>(replicas));
        copy.replaceAll((partition, brokers) -> List.copyOf(brokers));
        replicas = Collections.unmodifiableMap(copy);
    }

    public Optional<List<BrokerId>> findReplicas(PartitionId partition) {
        return Optional.ofNullable(replicas.get(partition));
    }
}
