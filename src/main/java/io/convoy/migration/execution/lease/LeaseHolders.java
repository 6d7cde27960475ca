package io.convoy.migration.execution.lease;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import java.util.Optional;

/** Looks up the run that holds a lease. A lease records a cluster setting that a run has changed temporarily. */
@FunctionalInterface
public interface LeaseHolders {

    /**
     * The state of the run that holds a lease (a temporarily changed setting).
     *
     * @param position the run's current step and direction; empty if the run has ended or its plan cannot be read
     * @param isHeldUp whether the run is stopped, a hold or a closed window applies, or a person is asked to act
     * @param awaitsComparison whether the run was restored from a backup, so that its position may be wrong
     */
    record Holder(RunState state, Optional<Position> position, boolean isHeldUp, boolean awaitsComparison) {

        public Holder(RunState state, Optional<Position> position) {
            this(state, position, !state.isDriven(), false);
        }
    }

    Optional<Holder> find(RunId run);
}
