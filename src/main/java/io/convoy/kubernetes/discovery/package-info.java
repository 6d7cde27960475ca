/**
 * Discovers the clusters that K8ssandra and Strimzi run in a Kubernetes cluster, and converts them into inventory
 * entries.
 */
@NullMarked
package io.convoy.kubernetes.discovery;

import org.jspecify.annotations.NullMarked;
