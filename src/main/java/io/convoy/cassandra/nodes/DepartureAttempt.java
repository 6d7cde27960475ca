package io.convoy.cassandra.nodes;

/**
 * The step memory that records which node was last asked to leave the ring.
 *
 * @param failed whether that attempt failed, in which case the next attempt asks the node again
 */
record DepartureAttempt(String address, boolean failed) {}
