package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Calls the {@link RunWatcher}s, whatever the current step is. A watcher observes the
 * cluster across several steps of a migration, and alerts the operator without stopping the step.
 */
@Singleton
public class RunWatchers {

    private static final Logger LOG = Logger.getLogger(RunWatchers.class);
    private static final String WARNING_END = ". The step continues: ";

    private final List<RunWatcher> watchers;

    public RunWatchers(@All List<RunWatcher> watchers) {
        this.watchers = List.copyOf(watchers);
    }

    /** Returns what the watchers find, or empty if they must not be called now. */
    public Optional<WatcherFindings> watch(Position position, StepContext context) {
        if (RestoredRecord.awaitsComparison(context.notes())) {
            // Some watchers change the cluster according to the position, which may be wrong.
            return Optional.empty();
        }
        return Optional.of(new WatcherFindings(watchers.stream()
                .flatMap(watcher -> watchSafely(watcher, position, context).stream())
                .toList()));
    }

    /**
     * Calls a watcher, and reports any exception instead of throwing it. The step's handler has already acted on the
     * cluster in this poll, and an exception would lose the handler's outcome.
     */
    private static Optional<Outcome> watchSafely(RunWatcher watcher, Position position, StepContext context) {
        try {
            return watcher.watch(position, context);
        } catch (RuntimeException e) {
            LOG.warnf(e, "%s failed in run %s", watcher.getClass().getSimpleName(), context.run());
            return Optional.of(
                    Outcome.retry(RunCode.WATCHER_FAILED, "An observation of the cluster failed\n" + e.getMessage()));
        }
    }

    /** Returns whether {@link WatcherFindings#addTo} has added a warning to this progress. */
    public static boolean hasWarning(Progress progress) {
        return progress.detail().contains(WARNING_END);
    }
}
