package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.SandboxMode;
import io.convoy.inventory.document.ClusterTrees;
import io.convoy.inventory.document.TargetEdits;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.MigratedClusterStore.ReconciledFleet;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Applies the rules to the entries that are about to be stored. It protects clusters that are moving or have moved. */
@ApplicationScoped
class FleetResolution {

    private static final String WITHHELD =
            "A run was in progress, so the rules' changes were withheld. If it is rolled back, save the rules again.";

    private final FleetStore fleetStore;
    private final OriginStore origins;
    private final MigratedClusterStore migratedClusters;
    private final SandboxMode sandbox;
    private final Instance<ClusterUsageCheck> usageChecks;

    FleetResolution(
            FleetStore fleetStore,
            OriginStore origins,
            MigratedClusterStore migratedClusters,
            SandboxMode sandbox,
            @Any Instance<ClusterUsageCheck> usageChecks) {
        this.fleetStore = fleetStore;
        this.origins = origins;
        this.migratedClusters = migratedClusters;
        this.sandbox = sandbox;
        this.usageChecks = usageChecks;
    }

    /** The entries to store. {@code staleClusters} were described as they had been before their migration. */
    record ResolvedFleet(String name, List<ResolvedCluster> clusters, List<ClusterName> staleClusters) {
        Fleet toEffectiveFleet() {
            return new Fleet(
                    name, clusters.stream().map(ResolvedCluster::effective).toList());
        }
    }

    Map<ClusterName, ResolvedCluster> findStored(Fleet fleet) {
        return origins.loadAll(fleetStore.findStoredClusters(fleet).values()).stream()
                .collect(Collectors.toMap(ResolvedCluster::name, cluster -> cluster));
    }

    ResolvedFleet resolve(Fleet own, Map<ClusterName, ResolvedCluster> stored, ClusterResolver resolver) {
        Set<ClusterName> inUse = listClustersInUse();
        Set<ClusterName> moved = migratedClusters.listMigratedNames();
        List<ResolvedCluster> resolved = own.clusters().stream()
                .map(cluster -> resolveCluster(
                        cluster,
                        Optional.ofNullable(stored.get(cluster.name())),
                        moved.contains(cluster.name()),
                        inUse.contains(cluster.name()),
                        resolver))
                .toList();
        ReconciledFleet reconciled = migratedClusters.reconcileStaleImport(
                new ResolvedFleet(own.name(), resolved, List.of()).toEffectiveFleet());
        Set<ClusterName> stale = Set.copyOf(reconciled.staleClusters());
        return new ResolvedFleet(
                own.name(),
                IntStream.range(0, resolved.size())
                        .mapToObj(index -> stale.contains(resolved.get(index).name())
                                ? ResolvedCluster.withoutRules(
                                        reconciled.fleet().clusters().get(index))
                                : resolved.get(index))
                        .toList(),
                reconciled.staleClusters());
    }

    private ResolvedCluster resolveCluster(
            Cluster own,
            Optional<ResolvedCluster> stored,
            boolean hasMoved,
            boolean isInUse,
            ClusterResolver resolver) {
        // The migration has stored the access of the new side, to which a rule for the old side must add nothing.
        if (hasMoved
                && own.target().isEmpty()
                && stored.filter(before -> before.effective().access().equals(own.access()))
                        .isPresent()) {
            return ResolvedCluster.withoutRules(own);
        }
        ResolvedCluster resolved = resolver.resolve(own, hasMoved);
        ResolvedCluster fresh = sandbox.isEnabled()
                ? new ResolvedCluster(
                        SimulatedClusters.simulate(own),
                        SimulatedClusters.simulate(resolved.effective()),
                        resolved.origins(),
                        resolved.notes())
                : resolved;
        return stored.filter(before -> before.isAffectedByRules() || fresh.isAffectedByRules())
                .filter(before -> isInUse && !hasSameSections(before.effective(), fresh.effective()))
                .map(before -> withholdRules(before, fresh))
                .orElse(fresh);
    }

    /** Keeps what the rules gave a moving cluster. Changes of its own values go on to {@link ActiveMigrationCheck}. */
    private static ResolvedCluster withholdRules(ResolvedCluster before, ResolvedCluster fresh) {
        Cluster effective = TargetEdits.applyChangedLabels(
                before.own(), ClusterTrees.applyDifferences(before.own(), fresh.own(), before.effective()));
        return hasSameSections(effective, fresh.effective())
                ? fresh
                : new ResolvedCluster(fresh.own(), effective, before.origins(), List.of(WITHHELD));
    }

    private static boolean hasSameSections(Cluster first, Cluster second) {
        return first.access().equals(second.access())
                && first.target().equals(second.target())
                && first.findMetadata().equals(second.findMetadata());
    }

    Set<ClusterName> listClustersInUse() {
        return usageChecks.stream()
                .flatMap(usageCheck -> usageCheck.listClustersInUse().stream())
                .collect(Collectors.toSet());
    }

    Optional<String> findUsage(ClusterName cluster) {
        return usageChecks.stream()
                .flatMap(usageCheck -> usageCheck.findUsage(cluster).stream())
                .findFirst();
    }
}
