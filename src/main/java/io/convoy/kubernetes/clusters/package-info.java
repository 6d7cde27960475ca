/** Step handlers that create, change and delete K8ssandraClusters. */
@NullMarked
package io.convoy.kubernetes.clusters;

import org.jspecify.annotations.NullMarked;
