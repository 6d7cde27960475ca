package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Calls the {@link BackgroundTask}s and the {@link RunWatcher}s of one poll, each when it is due. */
public final class RunWatchers {

    private static final Logger LOG = Logger.getLogger(RunWatchers.class);

    private final Checks checks;
    private final Position position;
    private final StepContext context;
    private final List<Outcome> findings = new ArrayList<>();
    private @Nullable Boolean hasPlannedId;

    private RunWatchers(Checks checks, Position position, StepContext context) {
        this.checks = checks;
        this.position = position;
        this.context = context;
    }

    /** Advances the tasks after a step's poll. Returns what the watchers then find, or empty if they must not be called now. */
    public static Optional<WatcherFindings> watch(Checks checks, Position position, StepContext context) {
        return new RunWatchers(checks, position, context)
                .collect(context.windDown().isOnlyWatching());
    }

    /** Like {@link #watch}, for a run that rests. */
    public static Optional<WatcherFindings> observe(Checks checks, Position position, StepContext context) {
        return new RunWatchers(checks, position, context).collect(true);
    }

    private Optional<WatcherFindings> collect(boolean isAtRest) {
        if (RestoredRecord.awaitsComparison(context.notes())) {
            // Tasks and watchers rely on the position, which may be wrong.
            return Optional.empty();
        }
        for (Checks.Entry<BackgroundTask> task : checks.listEntries(BackgroundTask.class, position)) {
            if (!isAtRest || task.has(CheckRow.Option.ALSO_AT_REST)) {
                callSafely(task.row(), () -> callIfDue(task, () -> task.check().advance(position, context)));
            }
        }
        for (Checks.Entry<RunWatcher> watcher : checks.listEntries(RunWatcher.class, position)) {
            callSafely(watcher.row(), () -> {
                callIfDue(watcher, () -> watcher.check().read(position, context));
                watcher.check().watch(position, context).ifPresent(findings::add);
            });
        }
        return Optional.of(new WatcherFindings(findings));
    }

    private void callIfDue(Checks.Entry<? extends PeriodicCheck> entry, Runnable work) {
        PeriodicCheck check = entry.check();
        if ((DueTimes.isDue(entry.row(), position, context) || check.isUrgent(position, context))
                && check.hasWork(position, context)) {
            boolean hasSucceeded = false;
            try {
                if (!entry.has(CheckRow.Option.NEEDS_PLANNED_ID) || hasPlannedId()) {
                    DueTimes.recordCall(entry.row(), context);
                    work.run();
                    hasSucceeded = true;
                }
            } finally {
                if (!hasSucceeded) {
                    DueTimes.recordFailure(entry.row(), context);
                }
            }
        }
    }

    /** Reads the id once, also if that fails. A precondition's reading is not reused, because the handler has acted since. */
    private boolean hasPlannedId() {
        if (hasPlannedId == null) {
            hasPlannedId = false;
            hasPlannedId = checks.list(ClusterIdentity.class, position).stream()
                    .anyMatch(identity -> identity.isAsPlanned(position, context));
        }
        return hasPlannedId;
    }

    /**
     * Makes a call, and reports any exception instead of throwing it. The step's handler has already acted on the
     * cluster in this poll, and an exception would lose the handler's outcome.
     */
    private void callSafely(CheckRow row, Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            LOG.warnf(e, "%s failed in run %s", row.type().getSimpleName(), context.run());
            findings.add(
                    Outcome.retry(RunCode.WATCHER_FAILED, "An observation of the cluster failed\n" + e.getMessage()));
        }
    }
}
