/** Repeats proofs before replicas or nodes of a Cassandra cluster are given up. Begin with {@link ReplicaComparisonGuard}. */
@NullMarked
package io.convoy.cassandra.guards;

import org.jspecify.annotations.NullMarked;
