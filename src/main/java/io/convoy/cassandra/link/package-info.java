/**
 * Connects to the nodes of Cassandra clusters by CQL and JMX. Start with {@link CassandraConnections} and {@link
 * ClusterConnections}.
 */
@NullMarked
package io.convoy.cassandra.link;

import org.jspecify.annotations.NullMarked;
