/**
 * Reads the same rows in two datacenters at the same moment, and distinguishes real differences from writes in flight.
 * The entry point is {@link io.convoy.cassandra.rows.RowComparison}.
 */
@NullMarked
package io.convoy.cassandra.rows;

import org.jspecify.annotations.NullMarked;
