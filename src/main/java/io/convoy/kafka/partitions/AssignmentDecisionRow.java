package io.convoy.kafka.partitions;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/**
 * A row of {@code kafka_settled}: the original and the target replica assignment of one run, in the format of {@link
 * AssignmentDecisionText}.
 */
@Entity
@Table(name = "kafka_settled")
class AssignmentDecisionRow {

    @Id
    @Column
    UUID run;

    @Column(name = "was")
    String from;

    @Column(name = "shall_be")
    String to;

    protected AssignmentDecisionRow() {}

    AssignmentDecisionRow(UUID run) {
        this.run = run;
    }
}
