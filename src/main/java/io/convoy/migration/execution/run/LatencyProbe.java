package io.convoy.migration.execution.run;

import io.convoy.inventory.model.Cluster;
import java.util.Optional;

/** Reads the client latency of a cluster. */
public interface LatencyProbe {

    boolean supportsCluster(Cluster cluster);

    /**
     * Returns the client latency, or empty if there is no client traffic. Throws an exception if the cluster cannot be
     * read.
     */
    Optional<ClientLatency> readLatency(Cluster cluster);

    /** Like the other overload, but leaves out nodes that cannot have clients at this position. */
    default Optional<ClientLatency> readLatency(Cluster cluster, Position position) {
        return readLatency(cluster);
    }
}
