/**
 * Finds the clients that use a datacenter while it is still empty or about to leave. Every check compares two {@link ClientSample}s in a
 * {@link ClientActivity}.
 */
@NullMarked
package io.convoy.cassandra.clients;

import org.jspecify.annotations.NullMarked;
