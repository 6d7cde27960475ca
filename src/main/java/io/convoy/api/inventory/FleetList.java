package io.convoy.api.inventory;

import io.convoy.api.http.CallerRights;
import io.convoy.execution.engine.RunService;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.wave.people.ProgramService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Lists the clusters that the caller may see, each with its wave and run state. */
@ApplicationScoped
public class FleetList {

    private final InventoryStore inventory;
    private final ProgramService programs;
    private final RunService runs;
    private final CallerRights rights;

    private volatile Read read = new Read(-1, List.of());

    /**
     * The clusters of one inventory version, cached so that each page request does not load up to ten thousand
     * documents.
     */
    private record Read(long version, List<Cluster> clusters) {}

    FleetList(InventoryStore inventory, ProgramService programs, RunService runs, CallerRights rights) {
        this.inventory = inventory;
        this.programs = programs;
        this.runs = runs;
        this.rights = rights;
    }

    public List<ClusterSummary> find(ClusterFilter filter) {
        // The filter is parsed first, so that an invalid one is rejected even if there are no clusters.
        var facts = filter.facts();
        var order = filter.order().comparator();
        ClusterProgress progress = progress();
        return clusters().stream()
                .filter(filter.query())
                .filter(filter.selection())
                .filter(cluster -> rights.see(cluster.name()))
                .map(cluster -> ClusterSummary.of(cluster, progress))
                .filter(facts)
                .sorted(order)
                .toList();
    }

    private List<Cluster> clusters() {
        long version = inventory.version();
        Read known = read;
        if (known.version() != version) {
            known = new Read(version, inventory.listClusters());
            read = known;
        }
        return known.clusters();
    }

    public ClusterSummary summary(Cluster cluster) {
        return ClusterSummary.of(
                cluster,
                new ClusterProgress(
                        programs.listMembers(), runs.findLatest(cluster.name()).stream().toList()));
    }

    ClusterProgress progress() {
        return new ClusterProgress(programs.listMembers(), runs.latestByCluster().values());
    }
}
