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
record OpenRebuildCall(RebuildCall call, Instant historyClearedAt, long receivedBytes, Instant lastProgressAt) {

    /**
     * Returns this call updated with the progress that a poll observed.
     *
     * @param isBuildingIndexes whether the node is building indexes for the received data; this counts as progress,
     *     because it happens before the stream ends and no bytes arrive meanwhile
     */
    OpenRebuildCall withProgress(long bytes, BooleanSupplier isBuildingIndexes, Instant now) {
        return bytes == receivedBytes && !isBuildingIndexes.getAsBoolean()
                ? this
                : new OpenRebuildCall(call, historyClearedAt, bytes, now);
    }
}
