/**
 * Small Cassandra client workloads that write, read, load data and drop tables. The entry points are {@link
 * CassandraWitness} and {@link CqlClientConfig}.
 */
@NullMarked
package io.convoy.lab.cassandraclients;

import org.jspecify.annotations.NullMarked;
