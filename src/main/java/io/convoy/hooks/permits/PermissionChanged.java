package io.convoy.hooks.permits;

import io.convoy.base.ClusterName;

/**
 * A CDI event that signals that whether clients may drop, truncate or alter a cluster's tables ({@link
 * SchemaPermissions}) may change when the current transaction commits.
 */
public record PermissionChanged(ClusterName cluster) {}
