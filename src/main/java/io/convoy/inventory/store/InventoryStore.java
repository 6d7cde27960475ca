package io.convoy.inventory.store;

import io.convoy.audit.PartialReadResult;
import io.convoy.audit.Unreadable;
import io.convoy.audit.UnreadableRowSource;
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

/**
 * Reads the imported clusters from the database. A cluster that cannot be parsed is omitted from all results and
 * reported by {@link #findUnreadableRows}.
 */
@ApplicationScoped
public class InventoryStore implements PanacheRepositoryBase<ClusterRow, String>, UnreadableRowSource {

    private static final String TEXTS = "select name, fleet, document, digest, importedAt from ClusterRow";
    private static final String ALL = TEXTS + " order by name";
    private static final String ONE = TEXTS + " where name = ?1";
    private static final int ROWS_AT_ONCE = 500;

    private final ParsedClusters parsed = new ParsedClusters();
    private volatile Unread unread = new Unread(-1, List.of());

    /** The unreadable clusters of one inventory version. They are cached because health probes ask for them often. */
    private record Unread(long version, List<Unreadable> clusters) {}

    private record ClusterText(String name, String fleet, String document, String digest, Instant importedAt) {}

    @Transactional
    public Optional<Cluster> find(ClusterName name) {
        return stored(name).map(StoredCluster::cluster);
    }

    @Transactional
    public Optional<StoredCluster> stored(ClusterName name) {
        return sifted(name).values().stream().findFirst();
    }

    /** Returns the stored cluster, or throws a {@code Refusal} if it does not exist or cannot be read. */
    @Transactional
    public StoredCluster get(ClusterName name) {
        PartialReadResult<StoredCluster> found = sifted(name);
        found.unreadable().forEach(one -> {
            throw Refusal.conflict("Cluster '" + name + "' is stored in a format that cannot be read (" + one.reason()
                    + "): import it again");
        });
        return found.values().stream().findFirst().orElseThrow(() -> unknown(name.value()));
    }

    /** Returns the "not found" error for an unknown cluster. */
    public static Refusal unknown(String name) {
        return Refusal.notFound(
                "There is no cluster '" + name + "': ./convoy get clusters lists those that were imported");
    }

    /** Returns all clusters, sorted by name. */
    @Transactional
    public List<Cluster> all() {
        return allStored().stream().map(StoredCluster::cluster).toList();
    }

    @Transactional
    public List<StoredCluster> allStored() {
        return sifted().values();
    }

    @Override
    @Transactional
    public List<Unreadable> findUnreadableRows() {
        long version = version();
        Unread known = unread;
        if (known.version() != version) {
            known = new Unread(version, sifted().unreadable());
            unread = known;
        }
        return known.clusters();
    }

    private PartialReadResult<StoredCluster> sifted() {
        // Select plain values instead of entities, because Hibernate would hold every entity's document until the
        // transaction ends.
        return sifted(getEntityManager()
                .createQuery(ALL, ClusterText.class)
                .setHint(HibernateHints.HINT_FETCH_SIZE, ROWS_AT_ONCE)
                .getResultStream());
    }

    private PartialReadResult<StoredCluster> sifted(ClusterName name) {
        return sifted(getEntityManager()
                .createQuery(ONE, ClusterText.class)
                .setParameter(1, name.value())
                .getResultStream());
    }

    private PartialReadResult<StoredCluster> sifted(Stream<ClusterText> rows) {
        return PartialReadResult.readRows("cluster", rows, ClusterText::name, this::stored);
    }

    /** Returns a number that changes whenever a cluster is added, changed or removed. */
    @Transactional
    public long version() {
        // With a result class, Hibernate caches a new plan at every call and then searches all of them at the next.
        return (Long) getEntityManager()
                .createNativeQuery("select version from inventory_version")
                .getSingleResult();
    }

    /** Returns the digest of every cluster's document, sorted by cluster name. */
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
