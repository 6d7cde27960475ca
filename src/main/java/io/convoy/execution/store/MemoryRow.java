package io.convoy.execution.store;

import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.run.RunState.Direction;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.UUID;
import org.hibernate.annotations.ColumnTransformer;

/** A row of {@code step_memory}, which holds the state that a step's handler keeps between polls. */
@Entity
@Table(name = "step_memory")
class MemoryRow {

    /** The primary key. All attempts at a step in one direction (forward or rollback) share one row. */
    @Embeddable
    record Key(
            @Column(name = "run") UUID run,
            @Column(name = "step") String step,
            @Column(name = "direction") String direction)
            implements Serializable {

        static Key of(RunId run, StepId step, Direction direction) {
            return new Key(run.value(), step.value(), direction.name());
        }
    }

    @EmbeddedId
    Key key;

    /** The state that the step's handler keeps between polls, as JSON. */
    @Column
    @ColumnTransformer(write = "cast(? as json)")
    String memory;

    protected MemoryRow() {}

    MemoryRow(Key key, String memory) {
        this.key = key;
        this.memory = memory;
    }
}
