package io.convoy.api.inventory;

import io.convoy.api.http.CallerPermissions;
import io.convoy.execution.engine.RunService;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.wave.service.ProgramService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Lists the clusters that the caller may see, each with its wave and run state. */
@ApplicationScoped
public class VisibleClusters {

    private final InventoryStore inventory;
    private final ProgramService programs;
    private final RunService runs;
    private final CallerPermissions permissions;

    private volatile CachedInventory cache = new CachedInventory(-1, List.of());

    /**
     * The clusters of one inventory version, cached so that each page request does not load up to ten thousand
     * documents.
     */
    private record CachedInventory(long version, List<Cluster> clusters) {}

    VisibleClusters(InventoryStore inventory, ProgramService programs, RunService runs, CallerPermissions permissions) {
        this.inventory = inventory;
        this.programs = programs;
        this.runs = runs;
        this.permissions = permissions;
    }

    public List<ClusterSummary> findClusters(ClusterFilter filter) {
        // The filter is parsed first, so that an invalid one is rejected even if there are no clusters.
        var summaryFilter = filter.toSummaryPredicate();
        var order = filter.sortOrder().comparator();
        ClusterProgress progress = loadProgress();
        return loadClusters().stream()
                .filter(filter.toQuery())
                .filter(filter.toSelectorPredicate())
                .filter(cluster -> permissions.canSeeCluster(cluster.name()))
                .map(cluster -> ClusterSummary.of(cluster, progress))
                .filter(summaryFilter)
                .sorted(order)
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
        return ClusterSummary.of(
                cluster,
                new ClusterProgress(
                        programs.listMembers(),
                        runs.findLatest(cluster.name()).stream().toList()));
    }

    ClusterProgress loadProgress() {
        return new ClusterProgress(
                programs.listMembers(), runs.latestByCluster().values());
    }
}
