/**
 * Runs two real Kubernetes API servers with K8ssandra's resource definitions, as the old and the new cluster. The entry
 * point is {@link KubernetesLab}.
 */
@NullMarked
package io.convoy.lab.kubernetes;

import org.jspecify.annotations.NullMarked;
