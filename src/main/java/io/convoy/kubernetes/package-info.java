/**
 * Migrates clusters that a Kubernetes operator runs from one Kubernetes cluster to another. The Cassandra-specific
 * steps are in the package {@code cassandra}.
 */
@NullMarked
package io.convoy.kubernetes;

import org.jspecify.annotations.NullMarked;
