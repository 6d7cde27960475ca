package io.convoy.cassandra.leases;

import io.convoy.base.RunId;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.UUID;

/** A row of {@code cassandra_lease}: the original value of a setting that a run has changed temporarily. */
@Entity
@Table(name = "cassandra_lease")
@IdClass(LeaseRow.Key.class)
class LeaseRow {

    /** The primary key, which identifies one setting of one node or tool of a cluster. */
    record Key(String cluster, String place, String setting) implements Serializable {}

    @Id
    String cluster;

    @Id
    String place;

    @Id
    String setting;

    @Column
    String original;

    @Column
    UUID run;

    protected LeaseRow() {}

    Lease toLease() {
        return new Lease(new RunId(run), place, setting, original);
    }
}
