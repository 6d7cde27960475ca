/**
 * Decides which ranges each new node streams from which source nodes, and in which calls, so that no write that reached
 * a quorum is lost. The entry points are {@link io.convoy.cassandra.streams.RebuildPlan} and {@link
 * io.convoy.cassandra.streams.CallSchedule}.
 */
@NullMarked
package io.convoy.cassandra.streams;

import org.jspecify.annotations.NullMarked;
