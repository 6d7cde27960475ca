package io.convoy.program.scheduling.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** The single row of the {@code program} table, which stores the schedule of the fleet's migration as JSON. */
@Entity
@Table(name = "program")
class ProgramRow {

    static final int SINGLETON_ID = 1;

    @Id
    int id = SINGLETON_ID;

    @Column
    String document;

    /** The digests of the entries that a file has set, separated by spaces. */
    @Column(name = "file_entries")
    String fileEntries = "";

    /** The schedule's version, which increases with every change. It is incremented by the store, not by JPA. */
    @Column
    long version;

    @Column(name = "changed_at")
    Instant changedAt;

    @Column(name = "changed_by")
    String changedBy;
}
