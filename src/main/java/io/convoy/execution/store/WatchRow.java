package io.convoy.execution.store;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.DynamicUpdate;

/**
 * A row of {@code run_watch}. Drift checks, polls and operators each write different columns, so only changed columns
 * are updated.
 */
@Entity
@DynamicUpdate
@Table(name = "run_watch")
class WatchRow {

    @Id
    UUID run;

    /** When the next drift check is due. */
    @Column(name = "due_at")
    Instant dueAt;

    /** The earliest time of the next drift check if the run moves to another step before {@code dueAt}. */
    @Column(name = "soonest_at")
    Instant soonestAt;

    @Column
    @ColumnTransformer(write = "cast(? as json)")
    String seen;

    @Column
    @ColumnTransformer(write = "cast(? as json)")
    String told;

    @Column
    @ColumnTransformer(write = "cast(? as json)")
    String accepted;
}
