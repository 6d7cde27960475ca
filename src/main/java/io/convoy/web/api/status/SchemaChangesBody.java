package io.convoy.web.api.status;

import io.convoy.migration.nodestatus.ClusterStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The body of the 200 response which tells a client that it may change the cluster's schema now.
 *
 * @param asOf when the cluster was last observed
 * @param ttlSeconds how long after {@code asOf} the response is valid
 * @param simulated whether the nodes are simulated
 */
record SchemaChangesBody(
        String cluster,
        boolean allowed,
        String reason,
        long version,
        @Nullable Instant asOf,
        long ttlSeconds,
        boolean simulated) {

    static SchemaChangesBody of(ClusterStatus status) {
        return new SchemaChangesBody(
                status.cluster().value(),
                status.schemaChanges().allowed(),
                status.schemaChanges().reason(),
                status.version(),
                status.asOf().orElse(null),
                status.timeToLive().toSeconds(),
                status.simulated());
    }
}
