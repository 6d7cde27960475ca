package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;

/** Keeps tasks and watchers away from another cluster at the planned addresses. No precondition does so while a run rests or is blocked. */
public interface ClusterIdentity extends Check {

    /** Reads whether the cluster has the id in the plan. A failed read throws. */
    boolean isAsPlanned(Position position, StepContext context);
}
