/**
 * Simulates k8ssandra-operator and cass-operator on the lab's API servers, with real Cassandra nodes in place of pods.
 * The entry point is {@link LabOperators}.
 */
@NullMarked
package io.convoy.lab.k8ssandra;

import org.jspecify.annotations.NullMarked;
