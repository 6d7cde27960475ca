package io.convoy.inventory.store;

import io.convoy.audit.AuditLog;
import io.convoy.audit.PartialReadResult;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.FleetUpdate.Draft;
import io.convoy.inventory.store.InventoryImport.ChangedCluster;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Updates a cluster's inventory entry to its target when its migration has succeeded, and remembers the previous entry.
 *
 * <p>The program continues to see the cluster as it was planned. Otherwise a wave that selects {@code provider=aws}
 * would lose each cluster that has left AWS, along with its progress and its dependencies.
 */
@ApplicationScoped
public class MovedClusters implements PanacheRepositoryBase<ClusterRow, String> {

    private final InventoryStore inventory;
    private final FleetStore rows;
    private final ClusterHistory history;
    private final AuditLog audit;
    private final ParsedClusters parsed = new ParsedClusters();

    MovedClusters(InventoryStore inventory, FleetStore rows, ClusterHistory history, AuditLog audit) {
        this.inventory = inventory;
        this.rows = rows;
        this.history = history;
        this.audit = audit;
    }

    /**
     * Makes the stored cluster describe its new nodes. Call this before the transaction writes any audit entry, because
     * an import locks the cluster table first and the audit record second.
     *
     * @param observedAddresses the addresses of the cluster's members, used if the inventory names no node addresses
     */
    @Transactional(TxType.MANDATORY)
    public void recordMove(ClusterName name, String strategy, List<String> observedAddresses) {
        if (inventory
                .find(name)
                .filter(cluster -> new CompletedMove(cluster, strategy).hasNewNodes())
                .isEmpty()) {
            return;
        }
        rows.lock();
        StoredCluster stored = inventory.get(name);
        CompletedMove move = new CompletedMove(stored.cluster(), strategy);
        FleetUpdate update = new FleetUpdate(
                stored.fleet(), List.of(), List.of(Draft.of(move.after(observedAddresses))), List.of(), 0);
        List<ChangedCluster> changes = rows.changes(update);
        rows.write(update);
        remember(move);
        changes.forEach(changed -> history.note(changed, Actor.CONVOY));
        audit.record(Actor.CONVOY, "inventory.moved", name.value(), Map.of("strategy", strategy));
    }

    /** Returns the clusters, with each migrated one replaced by its state at planning time. */
    @Transactional
    public List<Cluster> asPlanned(List<Cluster> clusters) {
        Map<ClusterName, CompletedMove> moves = clusters.size() == 1
                ? findMoves("and name = ?1", clusters.get(0).name().value())
                : findMoves("");
        return clusters.stream()
                .map(cluster -> Optional.ofNullable(moves.get(cluster.name()))
                        .map(move -> move.asPlanned(cluster))
                        .orElse(cluster))
                .toList();
    }

    /**
     * An imported fleet in which stale entries of migrated clusters have been brought up to date.
     *
     * @param staleClusters the clusters for which the file still describes the old datacenters
     */
    record Reconciled(Fleet fleet, List<ClusterName> restated) {}

    /**
     * Updates stale entries in an imported fleet, so that a file from before a migration cannot point Convoy at deleted
     * nodes again.
     */
    Reconciled reconcile(Fleet fleet) {
        Map<ClusterName, CompletedMove> moves = findMoves("");
        List<Cluster> clusters = new ArrayList<>();
        List<ClusterName> restated = new ArrayList<>();
        for (Cluster imported : fleet.clusters()) {
            Optional<CompletedMove> same =
                    Optional.ofNullable(moves.get(imported.name())).flatMap(move -> move.restatedBy(imported));
            same.ifPresent(move -> restated.add(imported.name()));
            clusters.add(same.map(move -> move.after(storedAddresses(imported.name())))
                    .orElse(imported));
        }
        return new Reconciled(new Fleet(fleet.name(), clusters), restated);
    }

    /**
     * Forgets the last migration of each cluster to which an import has given a new target. The cluster is about to
     * migrate again, so the program must see its current state.
     */
    void forgetMovesOfRetargeted(FleetUpdate update) {
        Set<ClusterName> moved = findMoves("").keySet();
        update.changed().stream()
                .filter(draft ->
                        moved.contains(draft.name()) && draft.cluster().target().isPresent())
                .map(draft -> findById(draft.name().value()))
                .forEach(row -> {
                    row.movedFrom = null;
                    row.movedBy = null;
                });
    }

    private void remember(CompletedMove move) {
        ClusterRow row = findById(move.before().name().value());
        row.movedFrom = ClusterDocument.of(move.before()).json();
        row.movedBy = move.strategy();
    }

    private List<String> storedAddresses(ClusterName name) {
        return inventory.find(name).flatMap(Cluster::access).stream()
                .flatMap(access -> access.contactPoints().stream())
                .map(Endpoint::host)
                .toList();
    }

    private Map<ClusterName, CompletedMove> findMoves(String condition, String... parameters) {
        var query = getEntityManager()
                .createQuery(
                        "select name, movedFrom, movedBy from ClusterRow where movedFrom is not null " + condition,
                        Object[].class);
        for (int i = 0; i < parameters.length; i++) {
            query.setParameter(i + 1, parameters[i]);
        }
        return PartialReadResult.readRows("cluster", query.getResultStream(), row -> (String) row[0], this::readMove).values().stream()
                .collect(Collectors.toMap(move -> move.before().name(), move -> move));
    }

    private CompletedMove readMove(Object[] row) {
        ClusterDocument document = new ClusterDocument((String) row[1]);
        return new CompletedMove(
                parsed.get(new ClusterName((String) row[0]), document.digest(), document), (String) row[2]);
    }
}
