/**
 * Runs real Kubernetes API servers and controller managers, with a stand-in for the kubelet. The entry points are
 * {@link KubernetesLab} and {@link Kubelet}.
 */
@NullMarked
package io.convoy.lab.kubernetes;

import org.jspecify.annotations.NullMarked;
