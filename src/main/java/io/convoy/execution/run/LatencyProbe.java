package io.convoy.execution.run;

import io.convoy.inventory.model.Cluster;
import java.util.Optional;

/** Asks clusters in runs how long their clients wait. */
public interface LatencyProbe {

    boolean probes(Cluster cluster);

    /** Empty where no client has asked for anything. Thrown where the cluster cannot be seen: nothing is known then. */
    Optional<ClientLatency> latency(Cluster cluster);
}
