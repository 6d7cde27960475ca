/**
 * The step handlers that add and remove Cassandra nodes, change replication, and manage roles, including Convoy's own
 * superuser. The container discovers them.
 */
@NullMarked
package io.convoy.cassandra.nodes;

import org.jspecify.annotations.NullMarked;
