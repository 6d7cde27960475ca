/**
 * Runs k8ssandra-operator and cass-operator, simulated or real, on the lab's Kubernetes clusters, with a real Cassandra
 * node in each pod. The entry point is {@link K8ssandraLab}.
 */
@NullMarked
package io.convoy.lab.k8ssandra;

import org.jspecify.annotations.NullMarked;
