package io.convoy.cli.demo;

import io.convoy.base.ByteSize;
import java.nio.file.Path;
import java.util.Set;

/**
 * What the demo shall do.
 *
 * @param together whether the clusters move at the same time, instead of the second one starting at the cutover of the first
 * @param keep whether everything is left running in the end
 * @param data in the Cassandra cluster, replicas included
 * @param clusters of the inventory that it starts and moves, by name
 */
public record DemoOrder(
        boolean rollback, boolean together, boolean keep, ByteSize data, Path inventory, Set<String> clusters) {

    public DemoOrder {
        clusters = Set.copyOf(clusters);
    }

    boolean moves(String cluster) {
        return clusters.contains(cluster);
    }
}
