/**
 * Decides which token ranges each new node streams from which source nodes, so that no write that reached a quorum is
 * lost, and groups them into JMX {@code rebuild} calls. The entry points are {@link
 * io.convoy.cassandra.streams.RebuildPlan} and {@link io.convoy.cassandra.streams.CallSchedule}.
 */
@NullMarked
package io.convoy.cassandra.streams;

import org.jspecify.annotations.NullMarked;
