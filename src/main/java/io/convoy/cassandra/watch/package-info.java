/**
 * Observes Cassandra clusters: node status, client latency, drift and discovery. It also sets the guardrails of a
 * schema freeze. No other package imports this one; its beans are discovered through CDI.
 */
@NullMarked
package io.convoy.cassandra.watch;

import org.jspecify.annotations.NullMarked;
