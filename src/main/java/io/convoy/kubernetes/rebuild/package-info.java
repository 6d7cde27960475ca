/** Steps that fill new datacenters in K8ssandra's own ways: through the Management API, and by a task of its operator. */
@NullMarked
package io.convoy.kubernetes.rebuild;

import org.jspecify.annotations.NullMarked;
