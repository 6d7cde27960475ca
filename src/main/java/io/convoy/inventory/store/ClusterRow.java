package io.convoy.inventory.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A row of the {@code cluster} table. */
@Entity
@Table(name = "cluster")
class ClusterRow {

    @Id
    String name;

    @Column(nullable = false)
    String fleet;

    @Column(nullable = false)
    String kind;

    /** The cluster's canonical JSON. It is stored as text, because the digest depends on its exact bytes. */
    @Column(nullable = false)
    String document;

    @Column(nullable = false)
    String digest;

    /** The document from before the cluster's last migration; null if it has not been migrated, or has a new target. */
    @Column(name = "moved_from")
    @Nullable
    String movedFrom;

    /** The strategy of the cluster's last migration. */
    @Column(name = "moved_by")
    @Nullable
    String movedBy;

    @Version
    long version;

    @Column(name = "imported_at", nullable = false)
    Instant importedAt;
}
