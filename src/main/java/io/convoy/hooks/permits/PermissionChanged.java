package io.convoy.hooks.permits;

import io.convoy.base.ClusterName;

/**
 * A CDI event that signals that the result of {@link SchemaPermissions} for a cluster may change when the current
 * transaction commits.
 */
public record PermissionChanged(ClusterName cluster) {}
