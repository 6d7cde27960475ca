package io.convoy.wave.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The reason why the last check before a cluster's start rejected its approved plan. */
@Entity
@Table(name = "failed_start_check")
class FailedStartCheckRow {

    @Id
    String cluster;

    @Column(name = "plan_digest", nullable = false)
    String planDigest;

    @Column(nullable = false)
    String reason;
}
