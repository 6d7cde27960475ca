package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.streams.RebuildCall;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * A rebuild call that has been started, or is about to be, and has not ended.
 *
 * @param historyClearedAt the time, by the node's clock, at which its rebuild history was confirmed empty before this
 *     call
 * @param receivedBytes the bytes received as of the last poll
 * @param lastProgressAt the time, by Convoy's clock, at which the call last made progress
 */
record OpenCall(RebuildCall call, Instant cleared, long received, Instant moved) {

    /**
     * Returns this call updated with the progress that a poll observed.
     *
     * @param isBuildingIndexes whether the node is building indexes for the received data; this counts as progress,
     *     because it happens before the stream ends and no bytes arrive meanwhile
     */
    OpenCall seen(long bytes, BooleanSupplier builds, Instant now) {
        return bytes == received && !builds.getAsBoolean() ? this : new OpenCall(call, cleared, bytes, now);
    }
}
