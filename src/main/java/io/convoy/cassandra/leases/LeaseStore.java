package io.convoy.cassandra.leases;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Stores leases in PostgreSQL. Each call commits its own transaction, so that a lease is durable before the setting is
 * changed.
 */
@ApplicationScoped
class LeaseStore implements PanacheRepositoryBase<LeaseRow, LeaseRow.Key>, Leases {

    private static final String INSERT = """
        insert into cassandra_lease (cluster, place, setting, original, run)
        values (:cluster, :place, :setting, :original, :run)
        on conflict do nothing
        """;

    private final AuditLog audit;

    LeaseStore(AuditLog audit) {
        this.audit = audit;
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public List<Lease> of(ClusterName cluster) {
        return list("cluster = ?1 order by place, setting", cluster.value()).stream()
                .map(LeaseRow::lease)
                .toList();
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public List<ClusterName> clusters() {
        return getEntityManager()
                .createQuery("select distinct l.cluster from LeaseRow l order by l.cluster", String.class)
                .getResultList()
                .stream()
                .map(ClusterName::new)
                .toList();
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public void take(ClusterName cluster, Collection<Lease> leases) {
        leases.forEach(lease -> getEntityManager()
                .createNativeQuery(INSERT)
                .setParameter("cluster", cluster.value())
                .setParameter("place", lease.place())
                .setParameter("setting", lease.setting())
                .setParameter("original", lease.original())
                .setParameter("run", lease.run().value())
                .executeUpdate());
        record("lease.taken", cluster, leases);
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public void end(ClusterName cluster, Collection<Lease> leases) {
        leases.forEach(lease -> deleteById(new LeaseRow.Key(cluster.value(), lease.place(), lease.setting())));
        record("lease.ended", cluster, leases);
    }

    private void record(String act, ClusterName cluster, Collection<Lease> leases) {
        if (!leases.isEmpty()) {
            audit.record(
                    Actor.CONVOY,
                    act,
                    "cluster:" + cluster,
                    Map.of(
                            "settings",
                            leases.stream()
                                    .map(lease -> lease.place() + " " + lease.setting() + " was " + lease.original())
                                    .toList()));
        }
    }
}
