package io.convoy.api.inventory;

import io.convoy.api.http.CallerRights;
import io.convoy.execution.engine.Runs;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.wave.people.Programs;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** The clusters that the caller may see, with where each stands in the program. */
@ApplicationScoped
public class FleetList {

    private final InventoryStore inventory;
    private final Programs programs;
    private final Runs runs;
    private final CallerRights rights;

    private volatile Read read = new Read(-1, List.of());

    /** The clusters of one version of the inventory: ten thousand documents are not fetched for each page. */
    private record Read(long version, List<Cluster> clusters) {}

    FleetList(InventoryStore inventory, Programs programs, Runs runs, CallerRights rights) {
        this.inventory = inventory;
        this.programs = programs;
        this.runs = runs;
        this.rights = rights;
    }

    public List<ClusterSummary> find(ClusterFilter filter) {
        // A filter that cannot be read is refused also where there is no cluster to ask about it.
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
            known = new Read(version, inventory.all());
            read = known;
        }
        return known.clusters();
    }

    public ClusterSummary summary(Cluster cluster) {
        return ClusterSummary.of(
                cluster,
                new ClusterProgress(
                        programs.members(), runs.latest(cluster.name()).stream().toList()));
    }

    ClusterProgress progress() {
        return new ClusterProgress(programs.members(), runs.latest().values());
    }
}
