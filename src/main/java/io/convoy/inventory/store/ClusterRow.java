package io.convoy.inventory.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A cluster as it is stored. */
@Entity
@Table(name = "cluster")
class ClusterRow {

    @Id
    String name;

    @Column(nullable = false)
    String fleet;

    @Column(nullable = false)
    String kind;

    /** The canonical JSON form: its bytes give the digest, so it is kept as text. */
    @Column(nullable = false)
    String document;

    @Column(nullable = false)
    String digest;

    /** The document from before the cluster's last move; null if it has not moved, or has a new target. */
    @Column(name = "moved_from")
    @Nullable
    String movedFrom;

    /** The strategy of that move. */
    @Column(name = "moved_by")
    @Nullable
    String movedBy;

    @Version
    long version;

    @Column(name = "imported_at", nullable = false)
    Instant importedAt;
}
