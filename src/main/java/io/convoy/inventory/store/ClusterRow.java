package io.convoy.inventory.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The stored inventory entry of one Cassandra or Kafka cluster. */
@Entity
@Table(name = "cluster")
class ClusterRow {

    @Id
    String name;

    /** The name of the fleet (the set of clusters that are imported together) to which the cluster belongs. */
    @Column(nullable = false)
    String fleet;

    /** {@code cassandra} or {@code kafka}. */
    @Column(nullable = false)
    String kind;

    /** The cluster's canonical JSON. It is stored as text, because the digest depends on its exact bytes. */
    @Column(nullable = false)
    String document;

    /** The hash of {@code document}, by which an import detects a change. */
    @Column(nullable = false)
    String digest;

    /**
     * The cluster's JSON document as it was before its last migration. It is null if the cluster has not been migrated,
     * or if an import has since given it a new migration target.
     */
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
