package io.convoy.nodestatus;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Stores the result of the last probe of one cluster's nodes, so that all Convoy instances report the same status to
 * API clients.
 */
@Entity
@Table(name = "cluster_status")
class StatusRow {

    @Id
    String cluster;

    /** The version of the status that clients see, which increases whenever that status changes. */
    @Column
    long version;

    /** When the last stored probe started; null if the cluster was never probed. */
    @Column(name = "as_of")
    @Nullable
    Instant asOf;

    /** The {@link ClusterObservation} as JSON. */
    @Column
    String observation;

    /**
     * A digest of the status that clients were shown under this row's version. The version is incremented when the
     * current status has a different digest.
     */
    @Column
    String shown;

    /**
     * Roughly when a client last requested the status; null if none has. A recent request keeps the cluster monitored.
     */
    @Column(name = "asked_at")
    @Nullable
    Instant askedAt;

    protected StatusRow() {}
}
