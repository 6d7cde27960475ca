/** Two real Kubernetes API servers, an old and a new cluster's, with K8ssandra's resources. Its door is {@link KubernetesLab}. */
@NullMarked
package io.convoy.lab.kubernetes;

import org.jspecify.annotations.NullMarked;
