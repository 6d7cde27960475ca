package io.convoy.web.api.http;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.StoredReasons;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.Condition;
import jakarta.enterprise.context.RequestScoped;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the caller's permissions for individual clusters, for responses that cover several clusters. A role applies to
 * a scope: a tenant, an environment, a wave (a group of clusters that migrate together) or the whole fleet. A {@code
 * FleetLocation} is the set of scopes that contain a cluster; {@code FleetLocation.FLEET} is matched only by fleet-wide
 * roles.
 */
@RequestScoped
public class CallerPermissions {

    /**
     * The text shown instead of the reason why a migration is waiting, if that reason may name clusters that the caller
     * is not allowed to see.
     */
    public static final String REDACTED_REASON = StoredReasons.REDACTED;

    private final CallerIdentity caller;
    private final ClusterScopeResolver scopeResolver;
    private @Nullable Map<ClusterName, FleetLocation> cachedScopes;

    CallerPermissions(CallerIdentity caller, ClusterScopeResolver scopeResolver) {
        this.caller = caller;
        this.scopeResolver = scopeResolver;
    }

    /** Returns whether the caller may read the whole fleet, so that nothing needs to be redacted. */
    public boolean canSeeAllClusters() {
        return caller.grants().allows(Permission.FLEET_READ, FleetLocation.FLEET);
    }

    /**
     * Returns the reason why a migration is waiting, or {@link #REDACTED_REASON} if the reason may mention clusters
     * that the caller cannot see.
     */
    public String redactReason(String reason) {
        return StoredReasons.revealsOtherClusters(reason) && !canSeeAllClusters() ? REDACTED_REASON : reason;
    }

    public Condition.Audience toAudience() {
        return canSeeAllClusters() ? Condition.Audience.FLEET : Condition.Audience.CLUSTER;
    }

    public boolean canSeeCluster(ClusterName cluster) {
        return hasPermission(Permission.FLEET_READ, cluster);
    }

    /** Returns whether the caller has a role for the wave itself, even while the wave has no clusters. */
    public boolean canSeeWave(String name) {
        return caller.grants().allows(Permission.FLEET_READ, FleetLocation.inScope("wave:" + name));
    }

    public boolean hasPermission(Permission permission, ClusterName cluster) {
        return caller.grants().allows(permission, FleetLocation.FLEET)
                || caller.grants().allows(permission, loadClusterScopes().getOrDefault(cluster, FleetLocation.FLEET));
    }

    /** Returns the clusters for which the caller has the permission, without loading the inventory again. */
    public List<Cluster> filterPermitted(Permission permission, List<Cluster> clusters) {
        if (caller.grants().allows(permission, FleetLocation.FLEET)) {
            return clusters;
        }
        Map<ClusterName, FleetLocation> scopes = scopeResolver.mapScopes(clusters);
        return clusters.stream()
                .filter(cluster ->
                        caller.grants().allows(permission, scopes.getOrDefault(cluster.name(), FleetLocation.FLEET)))
                .toList();
    }

    private Map<ClusterName, FleetLocation> loadClusterScopes() {
        Map<ClusterName, FleetLocation> scopes = cachedScopes == null ? scopeResolver.loadAllScopes() : cachedScopes;
        cachedScopes = scopes;
        return scopes;
    }
}
