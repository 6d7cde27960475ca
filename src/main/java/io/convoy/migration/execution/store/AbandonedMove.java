package io.convoy.migration.execution.store;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * What planners know of a move whose latest run was abandoned. Only the cluster shows how far it has got.
 *
 * @param runs that run, and then those that it has followed
 * @param steps its steps, which name nodes that the cluster no longer shows; empty if its plan cannot be read
 * @param wasRestored whether one of the runs may have made changes that it has not stored
 */
public record AbandonedMove(List<RunId> runs, List<PlannedStep> steps, RunNotes notes, boolean wasRestored) {

    public AbandonedMove {
        runs = List.copyOf(runs);
        steps = List.copyOf(steps);
    }

    public <S extends Step> Stream<S> findSteps(Class<S> type) {
        return steps.stream().map(PlannedStep::apply).filter(type::isInstance).map(type::cast);
    }
}
