package io.convoy.migration.schema.permits;

import io.convoy.common.base.ClusterName;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/**
 * Stores operators' schema freezes in PostgreSQL. Every method joins the caller's transaction, and writers must first
 * call {@link ClusterLock#lockPermits}.
 */
@ApplicationScoped
public class OperatorFreezeStore implements PanacheRepositoryBase<OperatorFreezeRow, String> {

    public Optional<OperatorFreeze> findByCluster(ClusterName cluster) {
        return findByIdOptional(cluster.value()).map(OperatorFreezeRow::toFreeze);
    }

    public List<ClusterName> listClusters() {
        return listAll().stream().map(row -> new ClusterName(row.cluster)).toList();
    }

    public void save(OperatorFreeze freeze) {
        getEntityManager().merge(new OperatorFreezeRow(freeze));
    }

    public void remove(ClusterName cluster) {
        deleteById(cluster.value());
    }
}
