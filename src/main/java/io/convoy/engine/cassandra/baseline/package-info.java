/**
 * Records, from the nodes' counters, what can have kept a write from a replica. Start with {@link LossLog}.
 */
@NullMarked
package io.convoy.engine.cassandra.baseline;

import org.jspecify.annotations.NullMarked;
