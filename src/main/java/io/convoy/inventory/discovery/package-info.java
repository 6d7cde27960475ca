/**
 * Describes running clusters as inventory entries. The entry points are {@link CredentialsPolicy} and {@link
 * ClusterDiscovery}.
 */
@NullMarked
package io.convoy.inventory.discovery;

import org.jspecify.annotations.NullMarked;
