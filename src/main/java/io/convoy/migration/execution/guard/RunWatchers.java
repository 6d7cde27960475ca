package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.quarkus.arc.All;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Calls the {@link BackgroundTask}s and the {@link RunWatcher}s, whatever the current step is. A watcher observes the
 * cluster across several steps of a migration, and alerts the operator without stopping the step.
 */
@Singleton
public class RunWatchers {

    private static final Logger LOG = Logger.getLogger(RunWatchers.class);

    private final List<RunWatcher> watchers;
    private final List<BackgroundTask> tasks;

    public RunWatchers(List<RunWatcher> watchers) {
        this(watchers, List.of());
    }

    @Inject
    public RunWatchers(@All List<RunWatcher> watchers, @All List<BackgroundTask> tasks) {
        this.tasks = List.copyOf(tasks);
        this.watchers = List.copyOf(watchers);
    }

    /** Advances the tasks after a step's poll. Returns what the watchers then find, or empty if they must not be called now. */
    public Optional<WatcherFindings> watch(Position position, StepContext context) {
        return context.windDown().isOnlyWatching() ? observe(position, context) : collect(tasks, position, context);
    }

    /** Like {@link #watch}, for a run that rests. */
    public Optional<WatcherFindings> observe(Position position, StepContext context) {
        return collect(tasks.stream().filter(BackgroundTask::continuesAtRest).toList(), position, context);
    }

    private Optional<WatcherFindings> collect(List<BackgroundTask> dueTasks, Position position, StepContext context) {
        if (RestoredRecord.awaitsComparison(context.notes())) {
            // Tasks and watchers rely on the position, which may be wrong.
            return Optional.empty();
        }
        List<Outcome> findings = new ArrayList<>();
        for (BackgroundTask task : dueTasks) {
            callSafely(task, context, () -> {
                        task.advance(position, context);
                        return Optional.empty();
                    })
                    .ifPresent(findings::add);
        }
        for (RunWatcher watcher : watchers) {
            callSafely(watcher, context, () -> watcher.watch(position, context)).ifPresent(findings::add);
        }
        return Optional.of(new WatcherFindings(findings));
    }

    /**
     * Makes a call, and reports any exception instead of throwing it. The step's handler has already acted on the
     * cluster in this poll, and an exception would lose the handler's outcome.
     */
    private static Optional<Outcome> callSafely(Object bean, StepContext context, Supplier<Optional<Outcome>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            LOG.warnf(e, "%s failed in run %s", bean.getClass().getSimpleName(), context.run());
            return Optional.of(
                    Outcome.retry(RunCode.WATCHER_FAILED, "An observation of the cluster failed\n" + e.getMessage()));
        }
    }
}
