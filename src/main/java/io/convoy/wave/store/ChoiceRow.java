package io.convoy.wave.store;

import io.convoy.base.ClusterName;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** A row of {@code cluster_choice}, which stores a {@link SkipDecision}. */
@Entity
@Table(name = "cluster_choice")
class ChoiceRow {

    @Id
    String cluster;

    @Column
    boolean skips;

    @Column
    String reason;

    @Column(name = "chosen_by")
    String by;

    @Column(name = "chosen_at")
    Instant at;

    protected ChoiceRow() {}

    ChoiceRow(ClusterName cluster, SkipDecision decision) {
        this.cluster = cluster.value();
        skips = decision.isSkipped();
        reason = decision.reason();
        by = decision.decidedBy();
        at = decision.decidedAt();
    }

    SkipDecision toDecision() {
        return new SkipDecision(skips, reason, by, at);
    }
}
