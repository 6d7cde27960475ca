/**
 * Scales Kubernetes operators to zero while Convoy migrates their clusters, and scales them up again afterwards. The
 * entry point is {@link OperatorPauseManager}.
 */
@NullMarked
package io.convoy.kubernetes.operators;

import org.jspecify.annotations.NullMarked;
