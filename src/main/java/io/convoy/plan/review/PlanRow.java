package io.convoy.plan.review;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** The database row of one plan revision. Rows are never updated. */
@Entity
@Table(name = "plan")
class PlanRow {

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    long id;

    @Column(nullable = false)
    String cluster;

    @Column(nullable = false)
    int revision;

    @Column(nullable = false)
    String digest;

    /** The canonical YAML. It is stored as text, because the digest depends on its exact bytes. */
    @Column(nullable = false)
    String document;

    @Column(nullable = false)
    boolean blocked;

    @Column(name = "created_at", nullable = false)
    Instant createdAt;

    @Column(name = "created_by", nullable = false)
    String createdBy;
}
