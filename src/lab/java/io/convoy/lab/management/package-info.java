/**
 * Simulates the Management API of a K8ssandra pod in front of a real Cassandra node. The entry points are {@link
 * ManagementApiServer} and {@link ManagementClient}.
 */
@NullMarked
package io.convoy.lab.management;

import org.jspecify.annotations.NullMarked;
