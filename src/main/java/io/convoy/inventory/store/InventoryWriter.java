package io.convoy.inventory.store;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.FleetResolution.ResolvedFleet;
import io.convoy.inventory.store.FleetUpdate.PendingCluster;
import io.convoy.inventory.store.ImportResult.ChangedCluster;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares resolved entries with the stored ones, and writes them with their history and audit entry. */
@ApplicationScoped
class InventoryWriter {

    private final InventoryStore inventory;
    private final FleetStore fleetStore;
    private final FleetResolution resolution;
    private final OriginStore origins;
    private final ClusterHistory history;
    private final TargetHistory targets;
    private final TenantHistory tenants;
    private final MigratedClusterStore migratedClusters;
    private final AuditLog audit;
    private final Instance<RehearsalEndListener> rehearsalListeners;
    private final MovingClusterEntries movingClusters;

    InventoryWriter(
            InventoryStore inventory,
            FleetStore fleetStore,
            FleetResolution resolution,
            OriginStore origins,
            ClusterHistory history,
            TargetHistory targets,
            TenantHistory tenants,
            MigratedClusterStore migratedClusters,
            AuditLog audit,
            @Any Instance<RehearsalEndListener> rehearsalListeners,
            MovingClusterEntries movingClusters) {
        this.inventory = inventory;
        this.fleetStore = fleetStore;
        this.resolution = resolution;
        this.origins = origins;
        this.history = history;
        this.targets = targets;
        this.tenants = tenants;
        this.migratedClusters = migratedClusters;
        this.audit = audit;
        this.rehearsalListeners = rehearsalListeners;
        this.movingClusters = movingClusters;
    }

    /**
     * Stores the entries, unless the request is a dry run. The caller has locked the cluster table.
     *
     * @param fileDigests identifies the source of the entries in the audit record
     */
    ImportResult write(
            ResolvedFleet fleet,
            List<RuleSource> rules,
            SourceReport report,
            RemovalPolicy removal,
            String fileDigests,
            WriteRequest request) {
        FleetUpdate update = FleetUpdate.between(fleetStore.listDigests(), fleet.toEffectiveFleet());
        List<Cluster> written = Stream.concat(update.added().stream(), update.changed().stream())
                .map(PendingCluster::cluster)
                .toList();
        Set<ClusterName> names = written.stream().map(Cluster::name).collect(Collectors.toSet());
        List<ResolvedCluster> entries = fleet.clusters().stream()
                .filter(cluster -> names.contains(cluster.name()))
                .toList();
        List<String> newLogins = request.check().checkNewLogins(entries, rules);
        Optional<MovingClusterEntries.Remainder> remainder = movingClusters.holdBack(fleet, update, report, request);
        if (remainder.isPresent()) {
            return write(remainder.get().fleet(), rules, remainder.get().report(), removal, fileDigests, request)
                    .withNewLogins(newLogins);
        }
        ImportResult result =
                buildResult(update, report, removal, request.dryRun()).withNewLogins(newLogins);
        if (request.dryRun()) {
            return result;
        }
        removal.requireConfirmation(result.removed().size(), update.previousSize());
        origins.replace(fleet.clusters(), result.removed());
        if (!result.changesNothing()) {
            Actor actor = request.actor();
            if (!result.changed().isEmpty() || !result.removed().isEmpty()) {
                recordMissingTenants();
            }
            endRehearsals(update, result.removed(), actor);
            fleetStore.recordEnvironmentExits(update, result.removed(), actor);
            fleetStore.deleteClusters(result.removed());
            fleetStore.applyUpdate(update);
            migratedClusters.forgetMigrationsOfRetargeted(update);
            result.changed().forEach(changed -> history.recordChange(changed, actor));
            targets.recordWrite(result, entries, rules, actor);
            audit.record(actor, "inventory.imported", "fleet:" + result.fleet(), auditDetails(result, fileDigests));
            tenants.recordImport(written, result.removed(), this::writeAuditEntry);
        }
        return result;
    }

    void recordMissingTenants() {
        tenants.recordMissing(inventory.listClusters(), audit::lastSequence);
    }

    /** Keeps a cluster that is no longer rehearsed from counting as approved, started or moved. */
    private void endRehearsals(FleetUpdate update, List<ClusterName> removed, Actor actor) {
        Set<ClusterName> clusters = Stream.concat(migratedClusters.streamUnrehearsed(update), removed.stream())
                .collect(Collectors.toSet());
        rehearsalListeners.forEach(listener -> listener.endRehearsals(clusters, actor));
    }

    /** Writes the import's audit entry before the commit, and returns its sequence number. The clusters' rows come first in the order of locks. */
    private long writeAuditEntry() {
        fleetStore.flush();
        audit.flush();
        return audit.lastSequence();
    }

    /**
     * Lists the clusters that are stored as simulated and to which the update adds access settings. A migration of such
     * a cluster could then reach real nodes.
     */
    private List<ClusterName> listNoLongerSimulated(FleetUpdate update) {
        List<Cluster> reachable = update.changed().stream()
                .map(PendingCluster::cluster)
                .filter(cluster -> cluster.access().isPresent())
                .toList();
        return fleetStore.findStoredClusters(new Fleet(update.fleet(), reachable)).values().stream()
                .filter(SimulatedClusters::isSimulated)
                .map(Cluster::name)
                .toList();
    }

    private ImportResult buildResult(FleetUpdate update, SourceReport report, RemovalPolicy removal, boolean dryRun) {
        Map<ClusterName, String> summaries = fleetStore.summarizeClusters(update.missing());
        update.added()
                .forEach(pendingCluster ->
                        summaries.put(pendingCluster.name(), ClusterSummaryText.summarize(pendingCluster.cluster())));
        ImportResult result = new ImportResult(
                update.fleet(),
                update.added().stream().map(PendingCluster::name).toList(),
                fleetStore.computeChanges(update),
                removal.requested() ? update.missing() : List.of(),
                removal.requested() ? List.of() : update.missing(),
                update.unchanged(),
                summaries,
                report,
                dryRun,
                List.of());
        Set<ClusterName> inUse = resolution.listClustersInUse();
        ActiveMigrationCheck.rejectIfInUse(
                result,
                listNoLongerSimulated(update),
                name -> inUse.contains(name) ? resolution.findUsage(name) : Optional.empty());
        return result;
    }

    private static List<String> toStrings(List<ClusterName> names) {
        return names.stream().map(ClusterName::value).toList();
    }

    private static Map<String, Object> auditDetails(ImportResult result, String fileDigests) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("file", fileDigests);
        details.put("added", toStrings(result.added()));
        details.put(
                "changed",
                toStrings(result.changed().stream().map(ChangedCluster::name).toList()));
        details.put("removed", toStrings(result.removed()));
        details.put("unchanged", result.unchanged());
        return details;
    }
}
