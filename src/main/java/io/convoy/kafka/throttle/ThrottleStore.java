package io.convoy.kafka.throttle;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.database.AdvisoryLocks;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Stores throttles in PostgreSQL. Each call commits its own transaction, so that a throttle is recorded before it is
 * set on the cluster.
 */
@ApplicationScoped
class ThrottleStore implements PanacheRepositoryBase<ThrottleRow, String>, Throttles {

    private static final Duration LONGEST_WORK = Duration.ofMinutes(5);

    private final AuditLog audit;

    ThrottleStore(AuditLog audit) {
        this.audit = audit;
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public Optional<Throttle> on(ClusterName cluster) {
        return findByIdOptional(cluster.value()).map(ThrottleRow::throttle);
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public List<ClusterName> throttled() {
        return list("order by cluster").stream()
                .map(row -> new ClusterName(row.cluster))
                .toList();
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public void keep(ClusterName cluster, Throttle throttle) {
        findByIdOptional(cluster.value())
                .ifPresentOrElse(row -> replace(row, throttle), () -> insert(cluster, throttle));
    }

    @Override
    @Transactional(TxType.REQUIRES_NEW)
    public void forget(ClusterName cluster) {
        Optional<ThrottleRow> row = findByIdOptional(cluster.value());
        row.ifPresent(held -> {
            Throttle throttle = held.throttle();
            delete(held);
            record("throttle.removed", cluster, throttle);
        });
    }

    /**
     * Replaces a stored throttle. If a run takes over the throttle of an earlier run, both the removal and the new
     * throttle are audited.
     */
    private void replace(ThrottleRow row, Throttle next) {
        Throttle before = row.throttle();
        row.write(next);
        if (!before.run().equals(next.run())) {
            ClusterName cluster = new ClusterName(row.cluster);
            record("throttle.removed", cluster, before);
            record("throttle.set", cluster, next);
        }
    }

    private void insert(ClusterName cluster, Throttle throttle) {
        persist(new ThrottleRow(cluster.value(), throttle));
        record("throttle.set", cluster, throttle);
    }

    private void record(String act, ClusterName cluster, Throttle throttle) {
        audit.record(
                Actor.CONVOY,
                act,
                "cluster:" + cluster,
                Map.of("run", throttle.run().toString()));
    }

    @Override
    public <T> Optional<T> alone(ClusterName cluster, Callable<T> work) {
        return AdvisoryLocks.tryWithLock(getEntityManager(), "convoy/kafka-throttle/" + cluster, LONGEST_WORK, work);
    }
}
