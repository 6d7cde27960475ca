package io.convoy.inventory.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/**
 * One entry in a cluster's change history: the fields of its inventory entry that an import or a completed migration
 * changed.
 */
@Entity
@Table(name = "cluster_change")
class ClusterChangeRow {

    @Id
    UUID id;

    @Column
    String cluster;

    @Column
    Instant at;

    /** The name of the user or program that made the change. */
    @Column
    String actor;

    /** One line per changed field, as in {@code version: 4.1.9 → 4.1.10}. */
    @Column
    String[] facts;
}
