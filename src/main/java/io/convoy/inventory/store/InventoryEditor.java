package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.FleetResolution.ResolvedFleet;
import io.convoy.inventory.store.ImportResult.ChangedCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Changes the own entries of stored clusters and applies the rules again, with the checks and the audit entry of an import. */
@ApplicationScoped
@Transactional
public class InventoryEditor {

    private final InventoryStore inventory;
    private final FleetStore fleetStore;
    private final OriginStore origins;
    private final FleetResolution resolution;
    private final ClusterResolver.Source rules;
    private final InventoryWriter writer;

    InventoryEditor(
            InventoryStore inventory,
            FleetStore fleetStore,
            OriginStore origins,
            FleetResolution resolution,
            ClusterResolver.Source rules,
            InventoryWriter writer) {
        this.inventory = inventory;
        this.fleetStore = fleetStore;
        this.origins = origins;
        this.resolution = resolution;
        this.rules = rules;
        this.writer = writer;
    }

    /** The edited clusters, and the differences of those that have changed. */
    public record EditResult(List<ResolvedCluster> clusters, List<ChangedCluster> changed, List<String> newLogins) {}

    /** Keeps other writers out until the caller's transaction ends, unless the request is a dry run. */
    public void lock(WriteRequest request) {
        if (!request.dryRun()) {
            fleetStore.lockTable();
        }
    }

    /** Describes the run that is using the cluster, if there is one. */
    public Optional<String> findUsage(ClusterName cluster) {
        return resolution.findUsage(cluster);
    }

    /** Replaces a cluster's own entry with the result of {@code edit}. */
    public ResolvedCluster editCluster(
            ClusterName name, Function<ResolvedCluster, Cluster> edit, WriteRequest request) {
        lock(request);
        return editClusters(List.of(inventory.get(name)), edit, rules.loadResolver(), request)
                .clusters()
                .get(0);
    }

    /** Edits clusters that the caller has read after {@link #lock}. */
    public EditResult editClusters(
            List<StoredCluster> stored,
            Function<ResolvedCluster, Cluster> edit,
            ClusterResolver resolver,
            WriteRequest request) {
        List<ResolvedCluster> clusters = new ArrayList<>();
        List<ChangedCluster> changed = new ArrayList<>();
        List<String> newLogins = new ArrayList<>();
        Map<String, List<Cluster>> fleets = stored.stream()
                .collect(Collectors.groupingBy(
                        StoredCluster::fleet,
                        TreeMap::new,
                        Collectors.mapping(StoredCluster::cluster, Collectors.toList())));
        fleets.forEach((name, members) -> {
            List<ResolvedCluster> before = origins.loadAll(members);
            Fleet own = new Fleet(name, before.stream().map(edit).toList());
            ResolvedFleet resolved = resolution.resolve(own, resolver);
            clusters.addAll(resolved.clusters());
            if (!resolved.clusters().equals(before)) {
                ImportResult result = writer.write(
                        resolved,
                        resolver.sources(),
                        SourceReport.EMPTY,
                        RemovalPolicy.NONE,
                        Digest.of(InventoryExport.toYaml(own)).value(),
                        request);
                changed.addAll(result.changed());
                newLogins.addAll(result.newLogins());
            }
        });
        return new EditResult(List.copyOf(clusters), List.copyOf(changed), List.copyOf(newLogins));
    }
}
