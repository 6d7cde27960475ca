package io.convoy.migration.schema.permits;

import io.convoy.common.base.ClusterName;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores permits for schema changes in PostgreSQL. Every method joins the caller's transaction. */
@ApplicationScoped
class PermitStore implements PanacheRepositoryBase<PermitRow, UUID> {

    /** Deletes the permits that expired before the given time. The audit record keeps their history. */
    void deleteExpiredBefore(Instant time) {
        delete("expiresAt < ?1", time);
    }

    void insert(Permit permit) {
        persist(new PermitRow(permit));
    }

    /** Returns the cluster's permits that have neither been returned nor expired, oldest first. */
    List<Permit> listOpen(ClusterName cluster, Instant now) {
        return list(
                        "cluster = ?1 and returnedAt is null and expiresAt > ?2 order by grantedAt, id",
                        cluster.value(),
                        now)
                .stream()
                .map(PermitRow::toPermit)
                .toList();
    }

    /** Returns the cluster's permit with this id, even if it has been returned or has expired. */
    Optional<PermitRow> findRow(ClusterName cluster, UUID id) {
        return find("id = ?1 and cluster = ?2", id, cluster.value()).firstResultOptional();
    }
}
