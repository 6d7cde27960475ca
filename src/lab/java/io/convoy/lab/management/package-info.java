/**
 * The Management API that a K8ssandra pod has beside its Cassandra, in front of a real node. Its doors are {@link ManagementApi} and, for
 * callers, {@link ManagementClient}.
 */
@NullMarked
package io.convoy.lab.management;

import org.jspecify.annotations.NullMarked;
