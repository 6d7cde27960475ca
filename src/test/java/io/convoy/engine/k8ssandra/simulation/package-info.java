/** Kubernetes, K8ssandra's operators and the Management API on virtual time, around the simulated Cassandra. */
@NullMarked
package io.convoy.engine.k8ssandra.simulation;

import org.jspecify.annotations.NullMarked;
