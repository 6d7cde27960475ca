package io.convoy.inventory.store;

import io.convoy.audit.Sifted;
import io.convoy.audit.Unreadable;
import io.convoy.audit.UnreadableRows;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.Refusal;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.jpa.HibernateHints;

/** The clusters that were imported. One that cannot be read is left out of every answer, and named by {@link #unreadable}. */
@ApplicationScoped
public class InventoryStore implements PanacheRepositoryBase<ClusterRow, String>, UnreadableRows {

    private static final String TEXTS = "select name, fleet, document, digest, importedAt from ClusterRow";
    private static final String ALL = TEXTS + " order by name";
    private static final String ONE = TEXTS + " where name = ?1";
    private static final int ROWS_AT_ONCE = 500;

    private final ParsedClusters parsed = new ParsedClusters();
    private volatile Unread unread = new Unread(-1, List.of());

    /** Those of one version of the inventory: whoever probes asks often. */
    private record Unread(long version, List<Unreadable> clusters) {}

    private record ClusterText(String name, String fleet, String document, String digest, Instant importedAt) {}

    @Transactional
    public Optional<Cluster> find(ClusterName name) {
        return stored(name).map(StoredCluster::cluster);
    }

    @Transactional
    public Optional<StoredCluster> stored(ClusterName name) {
        return sifted(name).read().stream().findFirst();
    }

    /** The stored cluster, or the refusal that there is none. */
    @Transactional
    public StoredCluster get(ClusterName name) {
        Sifted<StoredCluster> found = sifted(name);
        found.unreadable().forEach(one -> {
            throw Refusal.conflict("Cluster '" + name + "' is stored in a format that cannot be read (" + one.reason()
                    + "): import it again");
        });
        return found.read().stream().findFirst().orElseThrow(() -> unknown(name.value()));
    }

    /** That there is no such cluster. */
    public static Refusal unknown(String name) {
        return Refusal.notFound(
                "There is no cluster '" + name + "': ./convoy get clusters lists those that were imported");
    }

    /** All clusters, in the order of their names. */
    @Transactional
    public List<Cluster> all() {
        return allStored().stream().map(StoredCluster::cluster).toList();
    }

    @Transactional
    public List<StoredCluster> allStored() {
        return sifted().read();
    }

    @Override
    @Transactional
    public List<Unreadable> unreadable() {
        long version = version();
        Unread known = unread;
        if (known.version() != version) {
            known = new Unread(version, sifted().unreadable());
            unread = known;
        }
        return known.clusters();
    }

    private Sifted<StoredCluster> sifted() {
        // Not as entities, of which each document would be kept until the transaction ends.
        return sifted(getEntityManager()
                .createQuery(ALL, ClusterText.class)
                .setHint(HibernateHints.HINT_FETCH_SIZE, ROWS_AT_ONCE)
                .getResultStream());
    }

    private Sifted<StoredCluster> sifted(ClusterName name) {
        return sifted(getEntityManager()
                .createQuery(ONE, ClusterText.class)
                .setParameter(1, name.value())
                .getResultStream());
    }

    private Sifted<StoredCluster> sifted(Stream<ClusterText> rows) {
        return Sifted.of("cluster", rows, ClusterText::name, this::stored);
    }

    /** Another number whenever a cluster has been added, changed or removed. */
    @Transactional
    public long version() {
        // With a result class, Hibernate caches a new plan at every call and then searches all of them at the next.
        return (Long) getEntityManager()
                .createNativeQuery("select version from inventory_version")
                .getSingleResult();
    }

    /** The digest of every cluster's document, in the order of the names. */
    @Transactional
    public Map<ClusterName, Digest> digests() {
        Map<ClusterName, Digest> digests = new LinkedHashMap<>();
        allStored().forEach(stored -> digests.put(stored.cluster().name(), stored.digest()));
        return digests;
    }

    private StoredCluster stored(ClusterText row) {
        Digest digest = new Digest(row.digest());
        Cluster cluster = parsed.get(new ClusterName(row.name()), digest, new ClusterDocument(row.document()));
        return new StoredCluster(cluster, row.fleet(), digest, row.importedAt());
    }
}
