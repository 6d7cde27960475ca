package io.convoy.engine.kafka.twoclusters;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import java.time.Duration;

/** How long a cluster must receive no records before its producers count as gone. Moved writers can go back for as long. */
public final class ClientQuietTime {

    private static final Duration DEFAULT = Duration.ofMinutes(10);

    private ClientQuietTime() {}

    public static Duration of(Cluster cluster) {
        return cluster.target()
                .map(MigrationTarget::clients)
                .flatMap(MigrationTarget.ClientConstraints::quiet)
                .orElse(DEFAULT);
    }
}
