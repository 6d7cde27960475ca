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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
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

    /**
     * Does work that only reads, and then takes the {@link #lock}, so that runs can start and finish meanwhile. If what the work has
     * read has changed by then, it is repeated under the lock.
     */
    public <T> T resolveThenLock(WriteRequest request, Supplier<T> work) {
        if (request.dryRun()) {
            return work.get();
        }
        List<Object> revision = readRevision();
        T result = work.get();
        lock(request);
        if (revision.equals(readRevision())) {
            return result;
        }
        // Hibernate would return the rows as it has loaded them before the lock.
        fleetStore.flush();
        fleetStore.getEntityManager().clear();
        return work.get();
    }

    private List<Object> readRevision() {
        return List.of(
                inventory.version(), origins.readRevision(), rules.readRevision(), resolution.listClustersInUse());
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
        return write(resolveEdit(stored, edit, resolver), request);
    }

    /** Entries that are resolved, but not stored yet. */
    public static final class PendingEdit {
        private final List<ResolvedCluster> clusters = new ArrayList<>();
        private final Map<String, ResolvedFleet> changedFleetsByDigest = new LinkedHashMap<>();
        private final List<RuleSource> sources;

        private PendingEdit(List<RuleSource> sources) {
            this.sources = sources;
        }

        public List<RuleSource> sources() {
            return sources;
        }
    }

    public PendingEdit resolveEdit(
            List<StoredCluster> stored, Function<ResolvedCluster, Cluster> edit, ClusterResolver resolver) {
        PendingEdit pending = new PendingEdit(resolver.sources());
        Map<String, List<Cluster>> fleets = stored.stream()
                .collect(Collectors.groupingBy(
                        StoredCluster::fleet,
                        TreeMap::new,
                        Collectors.mapping(StoredCluster::cluster, Collectors.toList())));
        fleets.forEach((name, members) -> {
            List<ResolvedCluster> before = origins.loadAll(members);
            Fleet own = new Fleet(name, before.stream().map(edit).toList());
            ResolvedFleet resolved = resolution.resolve(
                    own,
                    before.stream().collect(Collectors.toMap(ResolvedCluster::name, cluster -> cluster)),
                    resolver);
            pending.clusters.addAll(resolved.clusters());
            if (!resolved.clusters().equals(before)) {
                pending.changedFleetsByDigest.put(
                        Digest.of(InventoryExport.toJson(own)).value(), resolved);
            }
        });
        return pending;
    }

    /** Stores an edit that was resolved after {@link #lock}, or in {@link #resolveThenLock}. */
    public EditResult write(PendingEdit pending, WriteRequest request) {
        List<ChangedCluster> changed = new ArrayList<>();
        List<String> newLogins = new ArrayList<>();
        pending.changedFleetsByDigest.forEach((digest, fleet) -> {
            ImportResult result =
                    writer.write(fleet, pending.sources, SourceReport.EMPTY, RemovalPolicy.NONE, digest, request);
            changed.addAll(result.changed());
            newLogins.addAll(result.newLogins());
        });
        return new EditResult(List.copyOf(pending.clusters), List.copyOf(changed), List.copyOf(newLogins));
    }
}
