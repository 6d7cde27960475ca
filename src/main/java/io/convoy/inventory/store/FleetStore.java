package io.convoy.inventory.store;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.database.PartialReadResult;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.FleetUpdate.PendingCluster;
import io.convoy.inventory.store.FleetUpdate.StoredDigest;
import io.convoy.inventory.store.ImportResult.ChangedCluster;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the cluster table in bulk, on behalf of an import of a fleet's inventory. Each row holds a cluster's
 * description as JSON (its document) and the hash of that JSON (its digest).
 */
@ApplicationScoped
@Transactional(TxType.MANDATORY)
class FleetStore implements PanacheRepositoryBase<ClusterRow, String> {

    private static final int BATCH_SIZE = 1000;

    /** Writers also take this advisory lock, because a failed attempt to lock a table would abort the transaction. */
    private static final String WRITE_LOCK_KEY = "hashtextextended('inventory', 0)";

    private final EnvironmentExits exits;
    private final InventoryStore inventory;
    private final Clock clock;

    FleetStore(EnvironmentExits exits, InventoryStore inventory, Clock clock) {
        this.inventory = inventory;
        this.exits = exits;
        this.clock = clock;
    }

    /** Locks the cluster table against other writers until the transaction ends. Readers are not blocked. */
    void lockTable() {
        getEntityManager()
                .createNativeQuery("lock table cluster in share row exclusive mode")
                .executeUpdate();
        getEntityManager()
                .createNativeQuery("select cast(pg_advisory_xact_lock(" + WRITE_LOCK_KEY + ") as text)")
                .getSingleResult();
    }

    /** Keeps writers out until the transaction ends, or returns false at once if one is at work. */
    boolean tryToExcludeWriters() {
        return (Boolean) getEntityManager()
                .createNativeQuery("select pg_try_advisory_xact_lock_shared(" + WRITE_LOCK_KEY + ")")
                .getSingleResult();
    }

    List<StoredDigest> listDigests() {
        return getEntityManager()
                .createQuery("select name, fleet, digest from ClusterRow order by name", Object[].class)
                .getResultStream()
                .filter(row -> ClusterName.isValid((String) row[0]))
                .map(row -> new StoredDigest(new ClusterName((String) row[0]), (String) row[1], (String) row[2]))
                .toList();
    }

    /** Returns the stored versions of the fleet's clusters, omitting those that are not stored or cannot be read. */
    Map<ClusterName, Cluster> findStoredClusters(Fleet fleet) {
        return findStoredClusters(fleet.clusters().stream().map(Cluster::name));
    }

    private Map<ClusterName, Cluster> findStoredClusters(Stream<ClusterName> names) {
        List<ClusterRow> storedRows =
                new ArrayList<>(findRows(names.map(ClusterName::value).toList()).values());
        return PartialReadResult.readRows("cluster", storedRows.stream(), row -> row.name, inventory::parse)
                .values()
                .stream()
                .collect(Collectors.toMap(Cluster::name, cluster -> cluster));
    }

    /** Compares each changed cluster with its stored version and returns the fields that differ. */
    List<ChangedCluster> computeChanges(FleetUpdate update) {
        Map<String, ClusterRow> rows = findRows(listNames(update.changed()));
        List<ChangedCluster> changes = new ArrayList<>();
        for (PendingCluster pendingCluster : update.changed()) {
            ClusterDocument before = new ClusterDocument(requireRow(rows, pendingCluster).document);
            changes.add(
                    new ChangedCluster(pendingCluster.name(), FieldChange.between(before, pendingCluster.document())));
        }
        return changes;
    }

    /** Returns a one-line summary of each of these stored clusters. */
    Map<ClusterName, String> summarizeClusters(List<ClusterName> clusters) {
        Map<ClusterName, String> summaries = new TreeMap<>();
        findRows(clusters.stream().map(ClusterName::value).toList())
                .forEach((name, row) -> summaries.put(
                        new ClusterName(name), ClusterSummaryText.summarize(new ClusterDocument(row.document))));
        return summaries;
    }

    /** Records the environments that the import's clusters leave. Call this before the update is applied. */
    void recordEnvironmentExits(FleetUpdate update, List<ClusterName> removed, Actor actor) {
        Stream<ClusterName> stored =
                Stream.concat(update.changed().stream().map(PendingCluster::name), removed.stream());
        exits.recordImport(
                findStoredClusters(stored).values(),
                Stream.concat(update.changed().stream(), update.added().stream())
                        .map(PendingCluster::cluster)
                        .toList(),
                actor);
    }

    void deleteClusters(List<ClusterName> clusters) {
        splitIntoBatches(clusters.stream().map(ClusterName::value).toList())
                .forEach(names -> delete("name in ?1", names));
    }

    void applyUpdate(FleetUpdate update) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        Map<String, ClusterRow> rows = findRows(listNames(update.changed()));
        update.changed().forEach(pendingCluster -> copyToRow(requireRow(rows, pendingCluster), pendingCluster, now));
        for (PendingCluster pendingCluster : update.added()) {
            ClusterRow row = new ClusterRow();
            row.name = pendingCluster.name().value();
            row.fleet = update.fleet();
            copyToRow(row, pendingCluster, now);
            persist(row);
        }
    }

    private static void copyToRow(ClusterRow row, PendingCluster pendingCluster, Instant now) {
        row.kind = pendingCluster.cluster().kind().word();
        row.document = pendingCluster.document().json();
        row.digest = pendingCluster.digest().value();
        row.importedAt = now;
    }

    private static ClusterRow requireRow(Map<String, ClusterRow> rows, PendingCluster pendingCluster) {
        ClusterRow row = rows.get(pendingCluster.name().value());
        if (row == null) {
            throw new IllegalStateException("Cluster '" + pendingCluster.name() + "' was removed just now");
        }
        return row;
    }

    private Map<String, ClusterRow> findRows(List<String> names) {
        Map<String, ClusterRow> rows = new HashMap<>();
        for (List<String> batch : splitIntoBatches(names)) {
            List<ClusterRow> batchRows = list("name in ?1", batch);
            batchRows.forEach(row -> rows.put(row.name, row));
        }
        return rows;
    }

    private static List<String> listNames(List<PendingCluster> pendingClusters) {
        return pendingClusters.stream()
                .map(pendingCluster -> pendingCluster.name().value())
                .toList();
    }

    private static List<List<String>> splitIntoBatches(List<String> names) {
        List<List<String>> batches = new ArrayList<>();
        for (int from = 0; from < names.size(); from += BATCH_SIZE) {
            batches.add(names.subList(from, Math.min(names.size(), from + BATCH_SIZE)));
        }
        return batches;
    }
}
