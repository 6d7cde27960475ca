package io.convoy.inventory.store;

import io.convoy.audit.PartialReadResult;
import io.convoy.base.ClusterName;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.FleetUpdate.Draft;
import io.convoy.inventory.store.FleetUpdate.Stored;
import io.convoy.inventory.store.InventoryImport.ChangedCluster;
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

/** Reads and writes the cluster table in bulk, on behalf of an import. */
@ApplicationScoped
@Transactional(TxType.MANDATORY)
class FleetStore implements PanacheRepositoryBase<ClusterRow, String> {

    private static final int NAMES_AT_ONCE = 1000;

    private final Clock clock;

    FleetStore(Clock clock) {
        this.clock = clock;
    }

    /** Locks the cluster table against other writers until the transaction ends. Readers are not blocked. */
    void lock() {
        getEntityManager()
                .createNativeQuery("lock table cluster in share row exclusive mode")
                .executeUpdate();
    }

    List<Stored> stored() {
        return getEntityManager()
                .createQuery("select name, fleet, digest from ClusterRow order by name", Object[].class)
                .getResultStream()
                .filter(row -> ClusterName.isValid((String) row[0]))
                .map(row -> new Stored(new ClusterName((String) row[0]), (String) row[1], (String) row[2]))
                .toList();
    }

    /** Returns the stored versions of the fleet's clusters, omitting those that are not stored or cannot be read. */
    Map<ClusterName, Cluster> known(Fleet fleet) {
        List<ClusterRow> stored = new ArrayList<>(rows(fleet.clusters().stream()
                        .map(cluster -> cluster.name().value())
                        .toList())
                .values());
        return PartialReadResult.readRows(
                        "cluster", stored.stream(), row -> row.name, row -> new ClusterDocument(row.document).cluster())
                .values()
                .stream()
                .collect(Collectors.toMap(Cluster::name, cluster -> cluster));
    }

    /** Compares each changed cluster with its stored version and returns the fields that differ. */
    List<ChangedCluster> changes(FleetUpdate update) {
        Map<String, ClusterRow> rows = rows(names(update.changed()));
        List<ChangedCluster> changes = new ArrayList<>();
        for (Draft draft : update.changed()) {
            ClusterDocument before = new ClusterDocument(row(rows, draft).document);
            changes.add(new ChangedCluster(draft.name(), FieldChange.between(before, draft.document())));
        }
        return changes;
    }

    /** Returns a one-line summary of each of these stored clusters. */
    Map<ClusterName, String> sketches(List<ClusterName> clusters) {
        Map<ClusterName, String> sketches = new TreeMap<>();
        rows(clusters.stream().map(ClusterName::value).toList())
                .forEach((name, row) ->
                        sketches.put(new ClusterName(name), ClusterSketch.of(new ClusterDocument(row.document))));
        return sketches;
    }

    void remove(List<ClusterName> clusters) {
        chunks(clusters.stream().map(ClusterName::value).toList()).forEach(names -> delete("name in ?1", names));
    }

    void write(FleetUpdate update) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        Map<String, ClusterRow> rows = rows(names(update.changed()));
        update.changed().forEach(draft -> fill(row(rows, draft), draft, now));
        for (Draft draft : update.added()) {
            ClusterRow row = new ClusterRow();
            row.name = draft.name().value();
            row.fleet = update.fleet();
            fill(row, draft, now);
            persist(row);
        }
    }

    private static void fill(ClusterRow row, Draft draft, Instant now) {
        row.kind = draft.cluster().kind().word();
        row.document = draft.document().json();
        row.digest = draft.digest().value();
        row.importedAt = now;
    }

    private static ClusterRow row(Map<String, ClusterRow> rows, Draft draft) {
        ClusterRow row = rows.get(draft.name().value());
        if (row == null) {
            throw new IllegalStateException("Cluster '" + draft.name() + "' was removed just now");
        }
        return row;
    }

    private Map<String, ClusterRow> rows(List<String> names) {
        Map<String, ClusterRow> rows = new HashMap<>();
        for (List<String> some : chunks(names)) {
            List<ClusterRow> found = list("name in ?1", some);
            found.forEach(row -> rows.put(row.name, row));
        }
        return rows;
    }

    private static List<String> names(List<Draft> drafts) {
        return drafts.stream().map(draft -> draft.name().value()).toList();
    }

    private static List<List<String>> chunks(List<String> names) {
        List<List<String>> chunks = new ArrayList<>();
        for (int from = 0; from < names.size(); from += NAMES_AT_ONCE) {
            chunks.add(names.subList(from, Math.min(names.size(), from + NAMES_AT_ONCE)));
        }
        return chunks;
    }
}
