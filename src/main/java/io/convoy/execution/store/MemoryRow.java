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

/** A row of {@code step_memory}. */
@Entity
@Table(name = "step_memory")
class MemoryRow {

    /** The primary key. All attempts at a step in one direction share one memory. */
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

    /** The handler's memory record as JSON. */
    @Column
    @ColumnTransformer(write = "cast(? as json)")
    String memory;

    protected MemoryRow() {}

    MemoryRow(Key key, String memory) {
        this.key = key;
        this.memory = memory;
    }
}
