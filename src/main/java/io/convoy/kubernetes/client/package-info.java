/** Clients for Kubernetes clusters. The entry points are {@link KubernetesClients} and {@link KubernetesApi}. */
@NullMarked
package io.convoy.kubernetes.client;

import org.jspecify.annotations.NullMarked;
