package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;

/** Begins the {@link OutageWatch}. Nodes that start later have restarted during the run. */
@Singleton
public final class RunStartWatcher implements RunWatcher {

    @Override
    public void read(Position position, StepContext context) {
        context.notes().put(OutageWatch.KEY, OutageWatch.load(context.notes(), context.now()));
    }
}
