/**
 * The guards that repeat their proofs before replicas or nodes of a Cassandra cluster are removed. Start with {@link
 * ReplicaComparisonGuard}.
 */
@NullMarked
package io.convoy.cassandra.guards;

import org.jspecify.annotations.NullMarked;
