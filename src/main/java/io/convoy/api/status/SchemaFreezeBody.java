package io.convoy.api.status;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An operator's freeze.
 *
 * @param enforcedAt when every node refused drops; null while permits are open or a node does not answer
 * @param openPermits how many permits from before the freeze are still in use
 */
public record SchemaFreezeBody(
        String cluster,
        String reason,
        Instant until,
        String setBy,
        Instant setAt,
        @Nullable Instant enforcedAt,
        int openPermits) {}
