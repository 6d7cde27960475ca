package io.convoy.web.api.inventory;

import io.convoy.common.base.ClusterName;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.scheduling.service.Rehearsals;
import io.convoy.program.scheduling.state.FleetStatus;
import io.convoy.program.scheduling.state.MigrationStatusService;
import io.convoy.web.api.http.CallerPermissions;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Lists the clusters that the caller may see, each with its wave and run state. */
@ApplicationScoped
public class VisibleClusters {

    private final InventoryStore inventory;
    private final MigrationStatusService statuses;
    private final CallerPermissions permissions;
    private final Rehearsals rehearsals;

    private volatile CachedInventory cache = new CachedInventory(-1, List.of());

    /**
     * The clusters of one inventory version, cached so that each page request does not load up to ten thousand
     * documents.
     */
    private record CachedInventory(long version, List<Cluster> clusters) {}

    VisibleClusters(
            InventoryStore inventory,
            MigrationStatusService statuses,
            CallerPermissions permissions,
            Rehearsals rehearsals) {
        this.inventory = inventory;
        this.statuses = statuses;
        this.permissions = permissions;
        this.rehearsals = rehearsals;
    }

    public List<ClusterSummary> findClusters(ClusterFilter filter) {
        // The filter is parsed first, so that an invalid one is rejected even if there are no clusters.
        var summaryFilter = filter.toSummaryPredicate();
        var order = filter.sortOrder().comparator();
        FleetStatus fleet = statuses.readAll();
        Set<ClusterName> rehearsed = rehearsals.listClusters();
        return loadClusters().stream()
                .filter(filter.toQuery())
                .filter(filter.toSelectorPredicate())
                .filter(cluster -> permissions.canSeeCluster(cluster.name()))
                .map(cluster -> ClusterSummary.of(cluster, fleet.statusOf(cluster.name()), rehearsed))
                .filter(summaryFilter)
                .sorted(order)
                .toList();
    }

    /** Returns the clusters that match the selector and for which the caller has the permission, sorted by name. */
    public List<Cluster> selectClusters(@Nullable String select, Permission permission) {
        ClusterFilter filter = ClusterFilter.selecting(select);
        var summaryFilter = filter.toSummaryPredicate();
        List<Cluster> permitted = permissions.filterPermitted(
                permission,
                loadClusters().stream().filter(filter.toSelectorPredicate()).toList());
        // Only a selector that names a wave needs the clusters' summaries, which cost several queries.
        if (select == null || !select.contains("wave")) {
            return permitted;
        }
        FleetStatus fleet = statuses.readAll();
        Set<ClusterName> rehearsed = rehearsals.listClusters();
        return permitted.stream()
                .filter(cluster ->
                        summaryFilter.test(ClusterSummary.of(cluster, fleet.statusOf(cluster.name()), rehearsed)))
                .toList();
    }

    private List<Cluster> loadClusters() {
        long version = inventory.version();
        CachedInventory cached = cache;
        if (cached.version() != version) {
            cached = new CachedInventory(version, inventory.listClusters());
            cache = cached;
        }
        return cached.clusters();
    }

    public ClusterSummary summarizeCluster(Cluster cluster) {
        return ClusterSummary.of(cluster, statuses.readCluster(cluster.name()), rehearsals.listClusters());
    }
}
