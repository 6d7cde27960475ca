package io.convoy.api.status;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The response that schema changes are allowed.
 *
 * @param asOf when the cluster was last observed
 * @param ttlSeconds how long after {@code asOf} the response is valid
 */
record SchemaChangesBody(
        String cluster,
        boolean allowed,
        String reason,
        long version,
        @Nullable Instant asOf,
        long ttlSeconds) {}
