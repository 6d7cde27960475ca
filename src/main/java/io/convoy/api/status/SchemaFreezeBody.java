package io.convoy.api.status;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of an operator's schema freeze.
 *
 * @param enforcedAt when all nodes began to refuse drops; null while permits are open or a node does not respond
 * @param openPermits the number of permits from before the freeze that are still open
 */
public record SchemaFreezeBody(
        String cluster,
        String reason,
        Instant until,
        String setBy,
        Instant setAt,
        @Nullable Instant enforcedAt,
        int openPermits) {}
