/** Lists the checks that protect the steps on Kubernetes. */
@NullMarked
package io.convoy.engine.k8ssandra.checks;

import org.jspecify.annotations.NullMarked;
