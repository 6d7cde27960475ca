package io.convoy.inventory.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/** A row of {@code cluster_change}. */
@Entity
@Table(name = "cluster_change")
class ClusterChangeRow {

    @Id
    UUID id;

    @Column
    String cluster;

    @Column
    Instant at;

    @Column
    String actor;

    @Column
    String[] facts;
}
