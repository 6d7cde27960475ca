package io.convoy.execution.lease;

import io.convoy.base.RunId;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState;
import java.util.Optional;

/** Finds the runs that hold leases. */
@FunctionalInterface
public interface LeaseHolders {

    /** A run's state, and its position unless the run is final or its plan cannot be read. */
    record Holder(RunState state, Optional<Position> position) {}

    Optional<Holder> find(RunId run);
}
