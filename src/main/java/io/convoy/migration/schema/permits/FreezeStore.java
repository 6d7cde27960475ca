package io.convoy.migration.schema.permits;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.PartialReadResult;
import io.convoy.common.database.Unreadable;
import io.convoy.common.database.UnreadableRowSource;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/**
 * Stores in PostgreSQL the schema freezes of migration runs, during which Cassandra refuses to drop or truncate tables.
 * Every method joins the caller's transaction.
 */
@ApplicationScoped
public class FreezeStore implements PanacheRepositoryBase<FreezeRow, String>, UnreadableRowSource {

    public Optional<SchemaFreeze> findByCluster(ClusterName cluster) {
        return findByIdOptional(cluster.value()).map(row -> row.isReadable() ? row.toFreeze() : row.toFallbackFreeze());
    }

    public List<SchemaFreeze> listFreezes() {
        return readAllRows().values();
    }

    /** Returns whether a node may still have Convoy's guardrails. One that missed the end of a freeze keeps them. */
    boolean hasGuardedNodes(ClusterName cluster) {
        return !getEntityManager()
                .createNativeQuery("select 1 from guard_original where cluster = :cluster limit 1")
                .setParameter("cluster", cluster.value())
                .getResultList()
                .isEmpty();
    }

    /** Lists the clusters that a run or an operator has frozen, or that still have guarded nodes. */
    List<ClusterName> listFrozenClusters() {
        List<?> names = getEntityManager()
                .createNativeQuery("select cluster from schema_freeze union select cluster from operator_freeze"
                        + " union select cluster from guard_original")
                .getResultList();
        return names.stream().map(name -> new ClusterName((String) name)).toList();
    }

    @Override
    public List<Unreadable> findUnreadableRows() {
        return readAllRows().unreadable();
    }

    private PartialReadResult<SchemaFreeze> readAllRows() {
        return PartialReadResult.readRows(
                "freeze", list("order by cluster").stream(), row -> row.cluster, FreezeRow::toFreeze);
    }

    public void insert(SchemaFreeze freeze) {
        persist(new FreezeRow(freeze));
        flush();
    }

    /**
     * Stores a freeze that has made exactly one state transition since it was read. Throws if the stored version has
     * changed meanwhile.
     */
    public void updateState(SchemaFreeze freeze) {
        int affectedRows = update(
                "state = ?1, enforcedAt = ?2, version = ?3 where cluster = ?4 and version = ?5",
                freeze.state().name(),
                freeze.enforcedAt().orElse(null),
                freeze.version(),
                freeze.cluster().value(),
                freeze.version() - 1);
        requireWritten(freeze, affectedRows);
    }

    public void remove(SchemaFreeze freeze) {
        requireWritten(
                freeze,
                Math.toIntExact(
                        delete("cluster = ?1 and version = ?2", freeze.cluster().value(), freeze.version())));
    }

    private void requireWritten(SchemaFreeze freeze, int affectedRows) {
        if (affectedRows == 0) {
            throw new IllegalStateException(
                    "The schema freeze of " + freeze.cluster() + " was changed by another transaction meanwhile");
        }
    }
}
