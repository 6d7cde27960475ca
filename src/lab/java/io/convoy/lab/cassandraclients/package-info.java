/**
 * Customers of a Cassandra cluster in small: they write, read, load and drop. Its doors are {@link CassandraWitness}
 * and {@link ClientRoute}.
 */
@NullMarked
package io.convoy.lab.cassandraclients;

import org.jspecify.annotations.NullMarked;
