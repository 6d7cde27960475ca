/**
 * Safety checks (guards) that verify again, immediately before replicas or nodes of a Cassandra cluster are removed,
 * that no data will be lost. Start with {@link PassRule}.
 */
@NullMarked
package io.convoy.engine.cassandra.guards;

import org.jspecify.annotations.NullMarked;
