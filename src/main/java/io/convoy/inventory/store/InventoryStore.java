package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.common.database.PartialReadResult;
import io.convoy.common.database.Unreadable;
import io.convoy.common.database.UnreadableRowSource;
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

    private static final String SELECT_COLUMNS = "select name, fleet, document, digest, importedAt from ClusterRow";
    private static final String SELECT_ALL = SELECT_COLUMNS + " order by name";
    private static final String SELECT_BY_NAME = SELECT_COLUMNS + " where name = ?1";
    private static final int FETCH_SIZE = 500;

    private final ParsedClusterCache parseCache = new ParsedClusterCache();
    private volatile UnreadableCache unreadableCache = new UnreadableCache(-1, List.of());

    /**
     * The stored clusters that cannot be parsed, with the value of the inventory's change counter at which they were
     * found. They are cached because health probes ask for them often.
     */
    private record UnreadableCache(long version, List<Unreadable> clusters) {}

    private record RawCluster(String name, String fleet, String document, String digest, Instant importedAt) {}

    @Transactional
    public Optional<Cluster> find(ClusterName name) {
        return findStored(name).map(StoredCluster::cluster);
    }

    @Transactional
    public Optional<StoredCluster> findStored(ClusterName name) {
        return readRow(name).values().stream().findFirst();
    }

    /** Returns the stored cluster, or throws a {@code Refusal} if it does not exist or cannot be read. */
    @Transactional
    public StoredCluster get(ClusterName name) {
        PartialReadResult<StoredCluster> result = readRow(name);
        result.unreadable().forEach(row -> {
            throw Refusal.conflict("Cluster '" + name + "' is stored in a format that cannot be read (" + row.reason()
                    + "): import it again");
        });
        return result.values().stream().findFirst().orElseThrow(() -> clusterNotFound(name.value()));
    }

    /** Returns the "not found" error for an unknown cluster. */
    public static Refusal clusterNotFound(String name) {
        return Refusal.notFound(
                "There is no cluster '" + name + "': convoy get clusters lists those that were imported");
    }

    /** Returns all clusters, sorted by name. */
    @Transactional
    public List<Cluster> listClusters() {
        return listAllStored().stream().map(StoredCluster::cluster).toList();
    }

    @Transactional
    public List<StoredCluster> listAllStored() {
        return readAllRows().values();
    }

    @Override
    @Transactional
    public List<Unreadable> findUnreadableRows() {
        long version = version();
        UnreadableCache cached = unreadableCache;
        if (cached.version() != version) {
            cached = new UnreadableCache(version, readAllRows().unreadable());
            unreadableCache = cached;
        }
        return cached.clusters();
    }

    private PartialReadResult<StoredCluster> readAllRows() {
        // Select plain values instead of entities, because Hibernate would hold every entity's document until the
        // transaction ends.
        return parseRows(getEntityManager()
                .createQuery(SELECT_ALL, RawCluster.class)
                .setHint(HibernateHints.HINT_FETCH_SIZE, FETCH_SIZE)
                .getResultStream());
    }

    private PartialReadResult<StoredCluster> readRow(ClusterName name) {
        return parseRows(
                getEntityManager()
                        .createQuery(SELECT_BY_NAME, RawCluster.class)
                        .setParameter(1, name.value())
                        .getResultList()
                        .stream());
    }

    private PartialReadResult<StoredCluster> parseRows(Stream<RawCluster> rows) {
        return PartialReadResult.readRows("cluster", rows, RawCluster::name, this::toStoredCluster);
    }

    /** Returns a number that changes whenever a cluster is added, changed or removed. */
    @Transactional
    public long version() {
        // Cast the result instead of passing a result class. With a result class, Hibernate would add a new entry to
        // its query plan cache on every call, and search all those entries on the next.
        return (Long) getEntityManager()
                .createNativeQuery("select version from inventory_version")
                .getSingleResult();
    }

    /** Returns the digest of every cluster's document, sorted by cluster name. */
    @Transactional
    public Map<ClusterName, Digest> listDigests() {
        Map<ClusterName, Digest> digests = new LinkedHashMap<>();
        listAllStored().forEach(stored -> digests.put(stored.cluster().name(), stored.digest()));
        return digests;
    }

    /** Parses a row that an import has loaded. Its digest column may be malformed, which the import repairs. */
    Cluster parse(ClusterRow row) {
        ClusterDocument document = new ClusterDocument(row.document);
        return parseCache.getOrParse(new ClusterName(row.name), document.digest(), document);
    }

    private StoredCluster toStoredCluster(RawCluster row) {
        Digest digest = new Digest(row.digest());
        Cluster cluster =
                parseCache.getOrParse(new ClusterName(row.name()), digest, new ClusterDocument(row.document()));
        return new StoredCluster(cluster, row.fleet(), digest, row.importedAt());
    }
}
