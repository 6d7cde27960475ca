package io.convoy.cli.demo;

import io.convoy.common.base.ByteSize;
import java.nio.file.Path;
import java.util.Set;

/**
 * The options of a demo.
 *
 * @param rollback whether the runs are rolled back just before their first irreversible step
 * @param concurrent whether the clusters are migrated at the same time; otherwise the second starts when the first has
 *     copied its data
 * @param keepRunning whether everything is left running at the end
 * @param dataSize the amount of data in the Cassandra cluster, including replicas
 * @param clusters the names of the inventory's clusters to start and migrate
 */
public record DemoOptions(
        boolean rollback,
        boolean concurrent,
        boolean keepRunning,
        ByteSize dataSize,
        Path inventory,
        Set<String> clusters) {

    public DemoOptions {
        clusters = Set.copyOf(clusters);
    }

    boolean includesCluster(String cluster) {
        return clusters.contains(cluster);
    }
}
