package io.convoy.inventory.store;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.database.PartialReadResult;
import io.convoy.common.database.SandboxMode;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.document.ClusterTrees;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.FleetUpdate.PendingCluster;
import io.convoy.inventory.store.ImportResult.ChangedCluster;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewrites a cluster's inventory entry to describe its new nodes when its migration has succeeded, and keeps the
 * previous entry.
 *
 * <p>Waves continue to select the cluster by that previous entry. Otherwise a wave that selects {@code provider=aws}
 * would lose each cluster that has left AWS, along with its progress and its dependencies.
 *
 * <p>A rehearsal rewrites nothing, except in a sandbox. Earlier releases did rewrite the entry after a rehearsal. Such an
 * entry stays until {@link #restoreRehearsed} or an import replaces it.
 */
@ApplicationScoped
public class MigratedClusterStore implements PanacheRepositoryBase<ClusterRow, String> {

    private final InventoryStore inventory;
    private final FleetStore fleetStore;
    private final ClusterHistory history;
    private final AuditLog audit;
    private final SandboxMode sandbox;
    private final ParsedClusterCache parseCache = new ParsedClusterCache();
    private final OriginStore origins;

    MigratedClusterStore(
            InventoryStore inventory,
            FleetStore fleetStore,
            ClusterHistory history,
            AuditLog audit,
            SandboxMode sandbox,
            OriginStore origins) {
        this.inventory = inventory;
        this.fleetStore = fleetStore;
        this.history = history;
        this.audit = audit;
        this.sandbox = sandbox;
        this.origins = origins;
    }

    /**
     * Rewrites the stored cluster to describe its new nodes after a successful migration. Call this before the
     * transaction writes any audit entry: an import locks the cluster table first and the audit log second, and the
     * opposite order could deadlock.
     *
     * @param observedAddresses the addresses of the cluster's members, used if the inventory names no node addresses
     */
    @Transactional(TxType.MANDATORY)
    public void recordMigration(ClusterName name, String strategy, List<String> observedAddresses) {
        if (isRehearsal(strategy)
                || inventory
                        .find(name)
                        .filter(cluster -> new CompletedMigration(cluster, strategy).hasNewNodes())
                        .isEmpty()) {
            return;
        }
        fleetStore.lockTable();
        StoredCluster stored = inventory.get(name);
        CompletedMigration migration = new CompletedMigration(stored.cluster(), strategy);
        rewrite(stored, migration.toMigratedCluster(observedAddresses), Actor.CONVOY);
        storePreviousState(migration);
        audit.record(Actor.CONVOY, "inventory.moved", name.value(), Map.of("strategy", strategy));
    }

    /** Rewrites a moving cluster's entry for an approved amendment. The caller writes the audit entry afterwards. */
    @Transactional(TxType.MANDATORY)
    public void amendEntry(ClusterName name, UnaryOperator<Cluster> change, Actor actor) {
        fleetStore.lockTable();
        StoredCluster stored = inventory.get(name);
        Cluster amended = change.apply(stored.cluster());
        if (!amended.equals(stored.cluster())) {
            ResolvedCluster before = origins.load(stored.cluster());
            rewrite(stored, amended, actor);
            // A target that only the rules have given stays out of the cluster's own entry, which the next import
            // replaces.
            Cluster own = before.own().target().isEmpty()
                    ? before.own().withMove(amended.datacenters(), Optional.empty())
                    : ClusterTrees.applyDifferences(stored.cluster(), amended, before.own());
            origins.replace(List.of(new ResolvedCluster(own, amended, before.origins(), before.notes())), List.of());
        }
    }

    /** Keeps imports out until the transaction ends. Take this lock first, as an import does. */
    @Transactional(TxType.MANDATORY)
    public void lockInventory() {
        fleetStore.lockTable();
    }

    /** Keeps imports out like {@link #lockInventory}, but returns false instead of waiting for one. It may follow other locks. */
    @Transactional(TxType.MANDATORY)
    public boolean tryToLockInventory() {
        return fleetStore.tryToExcludeWriters();
    }

    /**
     * Restores the entry that an earlier release has rewritten after a rehearsal, and returns whether there was one. The
     * caller holds {@link #lockInventory} and writes the audit entry.
     */
    @Transactional(TxType.MANDATORY)
    public boolean restoreRehearsed(ClusterName name, Actor actor) {
        CompletedMigration migration =
                findMigrations("and name = ?1", name.value()).get(name);
        if (migration == null || !isRehearsal(migration.strategy())) {
            return false;
        }
        inventory
                .findStored(name)
                .ifPresent(stored -> rewrite(stored, migration.toRestoredCluster(stored.cluster()), actor));
        forgetMigration(name);
        return true;
    }

    private boolean isRehearsal(String strategy) {
        return strategy.equals(SimulatedClusters.STRATEGY) && !sandbox.isEnabled();
    }

    private void rewrite(StoredCluster stored, Cluster replacement, Actor actor) {
        FleetUpdate update =
                new FleetUpdate(stored.fleet(), List.of(), List.of(PendingCluster.of(replacement)), List.of(), 0);
        List<ChangedCluster> changes = fleetStore.computeChanges(update);
        fleetStore.applyUpdate(update);
        changes.forEach(changed -> history.recordChange(changed, actor));
    }

    /**
     * Returns the clusters, with each one that has already been migrated given back the datacenters and migration
     * target that it had before the migration.
     */
    @Transactional
    public List<Cluster> asPlanned(List<Cluster> clusters) {
        Map<ClusterName, CompletedMigration> migrations = clusters.size() == 1
                ? findMigrations("and name = ?1", clusters.get(0).name().value())
                : findMigrations("");
        return clusters.stream()
                .map(cluster -> Optional.ofNullable(migrations.get(cluster.name()))
                        .map(migration -> migration.asPlanned(cluster))
                        .orElse(cluster))
                .toList();
    }

    /**
     * An imported fleet in which stale entries of migrated clusters have been brought up to date.
     *
     * @param staleClusters the clusters for which the file still describes the old datacenters
     */
    record ReconciledFleet(Fleet fleet, List<ClusterName> staleClusters) {}

    /**
     * Updates stale entries in an imported fleet, so that a file from before a migration cannot point Convoy at deleted
     * nodes again.
     */
    ReconciledFleet reconcileStaleImport(Fleet fleet) {
        Map<ClusterName, CompletedMigration> migrations = findMigrations("");
        List<Cluster> clusters = new ArrayList<>();
        List<ClusterName> staleClusters = new ArrayList<>();
        for (Cluster imported : fleet.clusters()) {
            Optional<CompletedMigration> staleMatch = Optional.ofNullable(migrations.get(imported.name()))
                    .filter(migration -> !isRehearsal(migration.strategy()))
                    .flatMap(migration -> migration.matchStaleImport(imported));
            staleMatch.ifPresent(migration -> staleClusters.add(imported.name()));
            clusters.add(staleMatch
                    .map(migration -> migration.toMigratedCluster(storedAddresses(imported.name())))
                    .orElse(imported));
        }
        return new ReconciledFleet(new Fleet(fleet.name(), clusters), staleClusters);
    }

    /**
     * Clears the saved pre-migration entry of each cluster to which an import has given a new migration target. The
     * cluster is about to migrate again, so waves must now select it by its current entry.
     */
    void forgetMigrationsOfRetargeted(FleetUpdate update) {
        Set<ClusterName> migratedNames = findMigrations("").keySet();
        update.changed().stream()
                .filter(pendingCluster -> migratedNames.contains(pendingCluster.name())
                        && pendingCluster.cluster().target().isPresent())
                .forEach(pendingCluster -> forgetMigration(pendingCluster.name()));
    }

    private void forgetMigration(ClusterName name) {
        ClusterRow row = findById(name.value());
        row.movedFrom = null;
        row.movedBy = null;
    }

    /** Lists the clusters that have really moved. */
    @Transactional
    public Set<ClusterName> listMigratedNames() {
        return findMigrations("").values().stream()
                .filter(migration -> !isRehearsal(migration.strategy()))
                .map(migration -> migration.before().name())
                .collect(Collectors.toSet());
    }

    /**
     * Lists the imported clusters that have no part in a rehearsal. An entry that an earlier release has rewritten after
     * a rehearsal, and that the import merely edits, still has: its original must stay available for the reset.
     */
    Stream<ClusterName> streamUnrehearsed(FleetUpdate update) {
        Map<ClusterName, CompletedMigration> migrations = findMigrations("");
        return Stream.concat(update.added().stream(), update.changed().stream())
                .map(PendingCluster::cluster)
                .filter(cluster -> !SimulatedClusters.hasRehearsalTarget(cluster))
                .filter(cluster -> cluster.target().isPresent()
                        || Optional.ofNullable(migrations.get(cluster.name()))
                                .filter(migration -> isRehearsal(migration.strategy()))
                                .filter(migration ->
                                        migration.matchStaleImport(cluster).isEmpty())
                                .isEmpty())
                .map(Cluster::name);
    }

    private void storePreviousState(CompletedMigration migration) {
        ClusterRow row = findById(migration.before().name().value());
        row.movedFrom = ClusterDocument.of(migration.before()).json();
        row.movedBy = migration.strategy();
    }

    private List<String> storedAddresses(ClusterName name) {
        return inventory.find(name).flatMap(Cluster::access).stream()
                .flatMap(access -> access.contactPoints().stream())
                .map(Endpoint::host)
                .toList();
    }

    private Map<ClusterName, CompletedMigration> findMigrations(String condition, String... parameters) {
        var query = getEntityManager()
                .createQuery(
                        "select name, movedFrom, movedBy from ClusterRow where movedFrom is not null " + condition,
                        Object[].class);
        for (int i = 0; i < parameters.length; i++) {
            query.setParameter(i + 1, parameters[i]);
        }
        return PartialReadResult.readRows(
                        "cluster", query.getResultStream(), row -> (String) row[0], this::readMigration)
                .values()
                .stream()
                .collect(Collectors.toMap(migration -> migration.before().name(), migration -> migration));
    }

    private CompletedMigration readMigration(Object[] row) {
        ClusterDocument document = new ClusterDocument((String) row[1]);
        return new CompletedMigration(
                parseCache.getOrParse(new ClusterName((String) row[0]), document.digest(), document), (String) row[2]);
    }
}
