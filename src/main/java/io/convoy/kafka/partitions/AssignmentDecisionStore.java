package io.convoy.kafka.partitions;

import io.convoy.base.RunId;
import io.convoy.kafka.placement.AssignmentDecision;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.UUID;

/** Stores the assignment decision of each run in PostgreSQL. Each call runs in its own transaction. */
@ApplicationScoped
class AssignmentDecisionStore implements PanacheRepositoryBase<AssignmentDecisionRow, UUID>, AssignmentDecisions {

    @Override
    @Transactional
    public AssignmentDecision of(RunId run) {
        return findByIdOptional(run.value())
                .map(row -> new AssignmentDecision(
                        AssignmentDecisionText.parse(row.from), AssignmentDecisionText.parse(row.to)))
                .orElse(AssignmentDecision.NOTHING);
    }

    @Override
    @Transactional
    public void keep(RunId run, AssignmentDecision settled) {
        AssignmentDecisionRow row =
                findByIdOptional(run.value()).orElseGet(() -> new AssignmentDecisionRow(run.value()));
        row.from = AssignmentDecisionText.of(settled.from());
        row.to = AssignmentDecisionText.of(settled.to());
        persist(row);
    }
}
