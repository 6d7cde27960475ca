package io.convoy.plan.review;

import io.convoy.audit.PartialReadResult;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Stores plan approvals. Every method requires the caller's transaction. */
@ApplicationScoped
@Transactional(TxType.MANDATORY)
class ApprovalStore implements PanacheRepositoryBase<ApprovalRow, Long> {

    /** Returns the cluster's active approval. A cluster has at most one. */
    Optional<Approval> standing(ClusterName cluster) {
        return standingRow(cluster).map(ApprovalRow::approval);
    }

    Map<ClusterName, Approval> standing() {
        List<ApprovalRow> rows = list("withdrawnAt is null");
        return PartialReadResult.readRows("approval", rows.stream(), row -> row.cluster, ApprovalRow::approval).values().stream()
                .collect(Collectors.toMap(Approval::cluster, Function.identity()));
    }

    /** Returns all approvals of a cluster, including withdrawn ones, newest first. */
    List<Approval> approvals(ClusterName cluster) {
        List<ApprovalRow> rows = list("cluster = ?1 order by id desc", cluster.value());
        return rows.stream().map(ApprovalRow::approval).toList();
    }

    Approval approve(PlanRevision plan, String comment, Actor by, Instant at) {
        ApprovalRow row = new ApprovalRow();
        row.cluster = plan.cluster().value();
        row.revision = plan.revision();
        row.digest = plan.digest().value();
        row.comment = comment;
        row.approvedBy = by.name();
        row.approvedAt = at.truncatedTo(ChronoUnit.MICROS);
        persist(row);
        return row.approval();
    }

    Optional<Approval> withdraw(ClusterName cluster, Actor by, Instant at) {
        Optional<ApprovalRow> standing = standingRow(cluster);
        standing.ifPresent(row -> {
            row.withdrawnBy = by.name();
            row.withdrawnAt = at.truncatedTo(ChronoUnit.MICROS);
            // Flush now, because the unique index on active approvals would reject a following insert.
            flush();
        });
        return standing.map(ApprovalRow::approval);
    }

    private Optional<ApprovalRow> standingRow(ClusterName cluster) {
        return find("cluster = ?1 and withdrawnAt is null", cluster.value()).firstResultOptional();
    }
}
