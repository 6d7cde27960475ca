package io.convoy.migration.schema.permits;

import io.convoy.common.base.Refusal;
import java.time.Duration;

/**
 * States whether the tables of a cluster may be dropped, truncated or altered.
 *
 * @param reason why changes are refused; empty if they are allowed
 * @param retryAfter the delay before the client should ask again; zero if changes are allowed
 * @param awaitsGap whether the cause is a copy or repair that pauses for refused jobs, or a removal that may precede one
 */
public record SchemaPermission(boolean allowed, String reason, Duration retryAfter, boolean awaitsGap) {

    public static final SchemaPermission ALLOWED = new SchemaPermission(true, "", Duration.ZERO, false);

    public static SchemaPermission refused(String reason, Duration retryAfter) {
        return new SchemaPermission(false, reason, retryAfter, false);
    }

    public static SchemaPermission refusedUntilGap(String reason, Duration retryAfter) {
        return new SchemaPermission(false, reason, retryAfter, true);
    }

    public void requireAllowed() {
        if (!allowed) {
            throw Refusal.locked(reason, retryAfter);
        }
    }
}
